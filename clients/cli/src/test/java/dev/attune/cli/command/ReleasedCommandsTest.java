package dev.attune.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.attune.cli.ExitCode;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.FormerNames;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.command.support.HelpExamples;
import dev.attune.cli.command.support.HelpLayout;
import dev.attune.cli.output.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Scripts that were written against a release keep working: each of its commands and options is still there. */
final class ReleasedCommandsTest {
    private static CommandLine commands() {
        var nowhere = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        var terminal = new Terminal(new ByteArrayInputStream(new byte[0]), nowhere, nowhere, false);
        var options = new GlobalOptions();
        CommandLine all = CommandTree.create(new CommandContext(options, terminal, Map.of(), Path.of("")), options);
        HelpLayout.apply(all);
        return all;
    }

    /** Lines {@code command subcommand: options}, each option with {@code =} when it takes a value. */
    private static List<String> released(String file) throws Exception {
        try (InputStream in = ReleasedCommandsTest.class.getResourceAsStream(file)) {
            assertThat(in).isNotNull();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"released-0c429f6.txt", "released-0b4cc7c4.txt"})
    void everyReleasedCommandAndOption_isStillUnderstood(String file) throws Exception {
        CommandLine root = commands();
        List<String> missing = new ArrayList<>();
        String forAll = released(file).get(0).split(":", -1)[1];
        for (String line : released(file)) {
            String[] parts = line.split(":", -1);
            CommandLine command = root;
            for (String name : parts[0].split(" ", -1))
                if (command != null && !name.equals("attune"))
                    command = command.getSubcommands().get(name);
            if (command == null) {
                missing.add(parts[0]);
                continue;
            }
            boolean own = command.getCommandSpec().userObject() instanceof ProgramCommand || parts[0].equals("help");
            for (String option : (parts[1] + (own ? "" : forAll)).split(" ", -1)) {
                if (option.isEmpty()) continue;
                String name = option.replace("=", "");
                OptionSpec now = command.getCommandSpec().findOption(name);
                boolean valued = now != null && now.arity().max() > 0;
                if (now == null || valued != option.endsWith("=")) missing.add(parts[0] + " " + option);
            }
        }

        assertThat(missing).isEmpty();
    }

    @Test
    void formerNames_areNotShown() {
        CommandLine commands = commands();

        assertThat(help(commands, "release"))
                .contains("--if-busy=ACTION", "--rollback=", "--guard-file=")
                .doesNotContain("--taken", "--return", "--guards");
        assertThat(help(commands, "kv")).contains("  delete ", "  list ").doesNotContain("del,", "range");
        assertThat(help(commands, "tune", "approve"))
                .contains("-m, --message=TEXT ")
                .doesNotContain("--reason");
        assertThat(help(commands, "settings", "env")).contains("--reason=TEXT");
        assertThat(help(commands))
                .contains("  canary ", "  metrics ")
                .doesNotContain("gray", "signals", "import-env", "  prune ", "simulate");
        assertThat(help(commands, "rollout")).contains("  advance ").doesNotContain("promote");
        assertThat(help(commands, "get")).contains("--overlay=").doesNotContain("--cluster");
    }

    @Test
    void movedCommand_isTheSameUnderBothNames() {
        CommandLine root = commands();

        FormerNames.MOVED.forEach(
                (former, present) -> assertThat(find(root, former).<Object>getCommand())
                        .as(former)
                        .hasSameClassAs(find(root, present).getCommand()));
        assertThat(help(root, "purge")).contains("  attune file purge prod/");
    }

    private static CommandLine find(CommandLine root, String qualifiedName) {
        CommandLine at = root;
        for (String name : qualifiedName.substring("attune ".length()).split(" ", -1))
            at = Objects.requireNonNull(at.getSubcommands().get(name), qualifiedName);
        return at;
    }

    @Test
    void mainHelp_fitsOneScreen() {
        assertThat(help(commands()).lines()).hasSizeLessThanOrEqualTo(55);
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

    private static String help(CommandLine command, String... names) {
        CommandLine at = command;
        for (String name : names)
            at = Objects.requireNonNull(at.getSubcommands().get(name));
        return at.getUsageMessage(CommandLine.Help.Ansi.OFF);
    }

    @Test
    void exitCodes_keepTheirMeaning() {
        Map<String, Integer> released = Map.ofEntries(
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

        released.forEach((name, number) ->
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
