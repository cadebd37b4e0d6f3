package dev.attune.cli.command.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.cli.process.SupervisedProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ExecCommandTest {
    @Test
    void applicationBeforeOtherOptions_isRead() {
        assertThat(ExecCommand.expandAddress(new String[] {"exec", "prod/orders", "--once", "--", "ls", "a/b"}))
                .containsExactly("exec", "--env", "prod", "--app", "orders", "--once", "--", "ls", "a/b");
        String[] old = {"exec", "--env", "prod", "--app", "orders", "bin/run"};
        assertThat(ExecCommand.expandAddress(old)).isSameAs(old);
    }

    @Test
    void programThatIsNotThere_endsAsInAShell() {
        var missing = new SupervisedProcess(List.of("no-such-program"), false, Duration.ofSeconds(1));

        assertThatThrownBy(() -> missing.start(Map.of()))
                .isInstanceOfSatisfying(SupervisedProcess.NotStarted.class, e -> assertThat(e.exit())
                        .isEqualTo(127))
                .hasMessageContaining("no-such-program: no such program");
    }
}
