package dev.attune.cli.command.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.output.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class RolloutOptionsTest {
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final Terminal terminal = new Terminal(
            InputStream.nullInputStream(),
            new PrintStream(OutputStream.nullOutputStream(), true, UTF_8),
            new PrintStream(errors, true, UTF_8),
            false);

    @Test
    void optionOfAnotherStrategy_causesAWarning() throws IOException {
        parse("--stage=1", "--on-inconclusive=hold", "--strategy=staged");
        parse("--quorum=50");
        assertThat(errors.toString(UTF_8)).isEmpty();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("--stage=1"))
                .withMessageContaining("--strategy staged");
        parse("--on-inconclusive=hold");
        parse("--quorum=50", "--strategy=immediate");
        assertThat(errors.toString(UTF_8).lines())
                .containsExactly(
                        "warning: --on-inconclusive has no effect without --strategy staged",
                        "warning: --quorum has no effect without --strategy atomic");
    }

    @Test
    void ifBusy_isLeftToTheChangeRequestUnlessGiven() throws IOException {
        assertThat(parse("--wait").taken()).isNull();
        assertThat(parse("--wait", "--if-busy=refuse").taken()).isEqualTo("refuse");
    }

    @Test
    void optionThatStartsNoRollout_isReportedAsIgnored() {
        assertThat(CommandLine.populateCommand(new RolloutOptions(), "--if-busy=queue")
                        .checkGiven(new CommandContext(new GlobalOptions(), terminal, Map.of(), Path.of("."))))
                .isFalse();
        assertThat(errors.toString(UTF_8)).contains("--if-busy have no effect");
    }

    private StartRolloutRequest parse(String... arguments) throws IOException {
        var context = new CommandContext(new GlobalOptions(), terminal, Map.of(), Path.of("."));
        return CommandLine.populateCommand(new RolloutOptions(), arguments).body(context, "", List.of());
    }
}
