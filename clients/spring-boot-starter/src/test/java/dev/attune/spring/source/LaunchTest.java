package dev.attune.spring.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LaunchTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "-agentlib:jdwp=transport=dt_socket,address=127.0.0.1:5005,suspend=y,server=n true",
                "-agentlib:jdwp=transport=dt_socket,suspend=y,address=localhost:5005 true",
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=5005 true",
                "-agentlib:jdwp=server=y,transport=dt_socket,address=*:5005,suspend=n false",
                "-Xrunjdwp:transport=dt_socket,server=y,suspend=n,address=5005 false",
                "-Dnote=-agentlib:jdwp= false"
            })
    void debuggerCounts_butAnOpenPortDoesNot(String argument, boolean debugged) {
        assertThat(Launch.startsWithDebugger(argument)).isEqualTo(debugged);
    }
}
