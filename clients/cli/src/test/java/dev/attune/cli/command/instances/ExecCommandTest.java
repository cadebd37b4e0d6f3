package dev.attune.cli.command.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.cli.process.SupervisedProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class ExecCommandTest {
    @Test
    void applicationBeforeOtherOptions_isRead() {
        var exec = new ExecCommand();
        var parser = new CommandLine(exec);
        ExecCommand.configureParser(parser);

        parser.parseArgs("prod/orders", "--once", "bin/run", "--pristine", "--", "a/b");

        assertThat(exec.subscription.application).isEqualTo("orders");
        assertThat(exec.once).isTrue();
        assertThat(exec.subscription.program(exec.command)).containsExactly("bin/run", "--pristine", "--", "a/b");
    }

    @Test
    void programThatIsNotThere_endsAsInAShell() {
        var missing = new SupervisedProcess(List.of("no-such-program"), false, Duration.ofSeconds(1));

        assertThatThrownBy(() -> missing.start(Map.of()))
                .isInstanceOfSatisfying(
                        SupervisedProcess.NotStarted.class,
                        e -> assertThat(e.exit()).isEqualTo(127))
                .hasMessageContaining("no-such-program: no such program");
    }
}
