package dev.attune.model.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OutcomeMessagesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            it was stopped on the canary a/1: errors                         | Stopped on the canary a/1: errors
            in its second test too, it was stopped on the canary a/1: errors | Stopped on the canary a/1: errors
            stopped by bob: too slow                                         | Stopped by bob: too slow
            a/1 failed: stopped by me                                        | The write was stopped: a/1 failed: stopped by me
            """)
    void stop_isNamedOnce(String reason, String message) {
        assertThat(OutcomeMessages.describeStopped(reason)).isEqualTo(message);
    }
}
