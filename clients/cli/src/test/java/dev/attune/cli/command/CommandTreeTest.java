package dev.attune.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.attune.cli.ExitCode;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.command.support.HelpExamples;
import dev.attune.cli.command.support.HelpLayout;
import dev.attune.cli.output.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Checks the help, the examples and the exit codes of all commands. */
final class CommandTreeTest {
    private static CommandLine commands() {
        var nowhere = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        var terminal = new Terminal(new ByteArrayInputStream(new byte[0]), nowhere, nowhere, false);
        var options = new GlobalOptions();
        CommandLine all = CommandTree.create(new CommandContext(options, terminal, Map.of(), Path.of("")), options);
        HelpLayout.apply(all);
        return all;
    }

    @Test
    void mainHelp_fitsOneScreen() {
        assertThat(commands().getUsageMessage(CommandLine.Help.Ansi.OFF).lines())
                .hasSizeLessThanOrEqualTo(55);
    }

    @Test
    void everyExample_isAValidCommandLine() {
        CommandLine root = commands().setCaseInsensitiveEnumValuesAllowed(true);
        for (String example : HelpExamples.readAll()) {
            String[] words = example.replaceAll("'[^']*'", "TEXT").split(" ", -1);

            assertThatCode(() -> root.parseArgs(Arrays.copyOfRange(words, 1, words.length)))
                    .as(example)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void exitCodes_keepTheirMeaning() {
        Map<String, Integer> documented = Map.ofEntries(
                Map.entry("OK", 0),
                Map.entry("FAILED", 1),
                Map.entry("USAGE", 2),
                Map.entry("NOT_FOUND", 3),
                Map.entry("CONFLICT", 4),
                Map.entry("UNAVAILABLE", 5),
                Map.entry("DENIED", 6),
                Map.entry("UNKNOWN_OUTCOME", 7),
                Map.entry("ABORTED", 8),
                Map.entry("ROLLED_BACK", 9),
                Map.entry("INTERRUPTED", 130));

        documented.forEach((name, number) ->
                assertThat(ExitCode.valueOf(name).number()).as(name).isEqualTo(number));
    }

    @Test
    void helpOfEveryCommand_fitsANarrowTerminal() {
        List<String> wide = new ArrayList<>();
        look(commands(), wide);

        assertThat(wide).isEmpty();
    }

    private static void look(CommandLine command, List<String> wide) {
        CommandSpec spec = command.getCommandSpec();
        // Their help is printed by the programs that they start.
        if (spec.userObject() instanceof ProgramCommand) return;
        command.getUsageMessage(CommandLine.Help.Ansi.OFF)
                .lines()
                .filter(line -> line.codePointCount(0, line.length()) > HelpLayout.WIDTH)
                .forEach(line -> wide.add(spec.qualifiedName() + ": " + line));
        command.getSubcommands().values().forEach(each -> look(each, wide));
    }
}
