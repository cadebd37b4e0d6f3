package dev.attune.e2e.manual;

import dev.attune.cli.command.CommandTree;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.output.Terminal;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Renders the command reference as Markdown from the picocli model. */
final class CommandReference {
    private static final String INTRODUCTION = """
            # Command reference

            <!-- Generated from the commands' help texts. Do not edit. To regenerate, run:
            %s
            -->

            `attune COMMAND --help` adds details and an example. [Command line](../use/cli.md) covers addresses, tokens, exit codes
            and the options of `attune demo`. [Settings](settings.md#node-options) has the options of `attune server`.
            Options that a command only names are under [common arguments](#common-arguments). `…` marks an option that you can repeat.

            """;

    private static final String REPEATABLE = " Repeatable.";

    /** A mixin with more options than this gets a section of its own. */
    private static final int COMMON_OPTIONS_MAX = 2;
    /** An option outside a mixin is described once if this many commands have it. */
    private static final int COMMON_USES_MIN = 3;

    private final StringBuilder markdown = new StringBuilder();
    /** The items that several commands share. */
    private final Set<String> commonItems = new TreeSet<>();
    /** The items of the larger mixins that several commands share, by the heading of their section. */
    private final Map<String, Set<String>> sharedItems = new TreeMap<>();

    /** The number of commands that have an item. */
    private final Map<String, Long> uses;

    private CommandReference(CommandSpec root) {
        uses = listCommands(root)
                .flatMap(command -> listArguments(command).stream())
                .collect(Collectors.groupingBy(CommandReference::item, Collectors.counting()));
    }

    /** Returns a command and all visible commands below it. */
    static Stream<CommandSpec> listCommands(CommandSpec command) {
        return Stream.concat(Stream.of(command), subcommands(command).stream().flatMap(CommandReference::listCommands));
    }

    /** Returns the command tree of the {@code attune} command. */
    static CommandLine createCommandTree() {
        var options = new GlobalOptions();
        return CommandTree.create(new CommandContext(options, Terminal.system(), Map.of(), Path.of("")), options);
    }

    /** Returns the page. Its header names the command that regenerates it. */
    static String render(String regenerateCommand) {
        CommandSpec root = createCommandTree().getCommandSpec();
        var reference = new CommandReference(root);
        reference.markdown.append(INTRODUCTION.formatted(regenerateCommand));
        reference.markdown.append(subcommands(root).stream()
                .map(command -> "[" + command.name() + "](#attune-" + command.name() + ")")
                .collect(Collectors.joining(", ")));
        reference.markdown.append(", [common arguments](#common-arguments)\n");
        reference.appendSection(
                "Global options",
                root.options().stream().map(CommandReference::item).toList());
        for (CommandSpec command : subcommands(root)) reference.appendCommand(command, true);
        reference.appendSection("Common arguments", reference.commonItems);
        reference.sharedItems.forEach(reference::appendSection);
        return reference.markdown.toString();
    }

    private static List<CommandSpec> subcommands(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .sorted(Comparator.comparing(CommandSpec::name))
                .toList();
    }

    /** A command of a group gets no heading, because its usage names it. */
    private void appendCommand(CommandSpec command, boolean topLevel) {
        if (topLevel) markdown.append("\n## " + command.qualifiedName() + "\n");
        // The further lines of a description repeat the guides.
        String description = escape(Arrays.copyOf(command.usageMessage().description(), 1));
        if (command.subcommands().isEmpty()) appendUsage(command, description);

        for (CommandSpec subcommand : subcommands(command)) appendCommand(subcommand, false);
    }

    /** Appends the usage, the description, links to shared options, and the arguments that only this command has. */
    private void appendUsage(CommandSpec command, String description) {
        List<ArgSpec> arguments = listArguments(command);
        var usage = new StringBuilder(command.qualifiedName());
        List<String> own = new ArrayList<>();
        Set<String> links = new LinkedHashSet<>();
        for (ArgSpec argument : arguments) {
            String heading = findMixinHeading(argument);
            long siblings = arguments.stream()
                    .filter(each -> findMixinHeading(each).equals(heading))
                    .count();
            boolean repeated = uses.getOrDefault(item(argument), 0L) > 1;
            if (argument.isPositional()) {
                usage.append(' ').append(syntax(argument).get(0));
                if (!isSelfExplanatory(argument))
                    (repeated && isAddress(argument) ? commonItems : own).add(item(argument));
            } else if (!repeated || (heading.isEmpty() && uses.getOrDefault(item(argument), 0L) < COMMON_USES_MIN)) {
                own.add(item(argument));
            } else if (heading.isEmpty() || siblings <= COMMON_OPTIONS_MAX) {
                List<String> names = List.of(((OptionSpec) argument).names());
                links.add("`" + (names.get(0).startsWith("--") ? String.join("` or `", names) : names.get(0)) + "`");
                commonItems.add(item(argument));
            } else {
                sharedItems
                        .computeIfAbsent(heading, unused -> new LinkedHashSet<>())
                        .add(item(argument));
                String title = heading.toLowerCase(Locale.ROOT);
                links.add("the [" + title + "](#" + title.replace(' ', '-') + ")");
            }
        }
        markdown.append("\n**`" + usage + "`**<br>\n" + description);
        if (!links.isEmpty()) markdown.append(" Takes " + String.join(", ", links) + ".");
        markdown.append('\n');
        if (!own.isEmpty()) markdown.append('\n' + String.join("", own));
    }

    private static boolean isAddress(ArgSpec argument) {
        return argument.paramLabel().startsWith("ENV");
    }

    /** Returns whether the description only repeats the label, as "The ID of the change." does for CHANGE. */
    private static boolean isSelfExplanatory(ArgSpec argument) {
        return escape(argument.description()).matches("(The|A)( [\\w']+){1,4}(, for example \\S+)?\\.");
    }

    private static List<ArgSpec> listArguments(CommandSpec command) {
        return command.args().stream()
                .filter(argument -> !argument.hidden() && !argument.inherited() && !isHelp(argument))
                .sorted(Comparator.comparing(ArgSpec::isOption))
                .toList();
    }

    /** Returns "Rollout options" for an option of the mixin RolloutOptions, and an empty string for any argument outside a mixin. */
    private static String findMixinHeading(ArgSpec argument) {
        if (!argument.isOption()
                || !(argument.userObject() instanceof Field field)
                || BaseCommand.class.isAssignableFrom(field.getDeclaringClass())) return "";
        String name = field.getDeclaringClass().getSimpleName().replaceFirst("(Options?|Argument)$", "");
        return name.charAt(0) + name.substring(1).replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT) + " options";
    }

    private static boolean isHelp(ArgSpec argument) {
        return argument instanceof OptionSpec option && (option.usageHelp() || option.versionHelp());
    }

    private void appendSection(String heading, Collection<String> items) {
        markdown.append("\n## " + heading + "\n\n" + String.join("", items));
    }

    private static String item(ArgSpec argument) {
        String required = argument.isOption() && argument.required() ? " Required." : "";
        String text = escape(argument.description());
        String more = text.contains(REPEATABLE) ? "…" : "";
        return "* `" + String.join("`, `", syntax(argument)) + "`" + more + ": " + text.replace(REPEATABLE, "")
                + required + "\n";
    }

    /** Returns each way to write the argument, the shortest first. */
    private static List<String> syntax(ArgSpec argument) {
        if (argument instanceof PositionalParamSpec parameter) {
            String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
            return List.of(parameter.arity().min() == 0 ? "[" + label + "]" : label);
        }
        String value = argument.arity().max() > 0 ? " " + argument.paramLabel() : "";
        List<String> names = new ArrayList<>(List.of(((OptionSpec) argument).names()));
        names.add(names.removeLast() + value);
        return names;
    }

    /** Joins the lines of a help text, expands picocli's format specifiers and escapes Markdown syntax. */
    private static String escape(String[] lines) {
        return String.join(" ", lines)
                .replace("%n", " ")
                .replace("%%", "%")
                .replaceAll("\\s+", " ")
                .replaceAll("[\\\\*<$]", "\\\\$0")
                .strip();
    }
}
