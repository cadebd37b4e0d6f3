package dev.attune.cli.command.support;

import dev.attune.model.os.InstalledManual;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The layout of the help: it fits any terminal, groups the commands by task, and shows examples and own options. */
public final class HelpLayout {
    /** The width of the narrowest common terminal, in columns. */
    public static final int WIDTH = 80;

    /** The hidden subcommand whose help lists the global options. */
    public static final String GLOBAL_OPTIONS = "options";

    /** The commands that {@code attune --help} describes. It only names the others. */
    private static final List<Task> TASKS = List.of(
            new Task(
                    "Start with these",
                    List.of(
                            "put",
                            "get",
                            "set",
                            "apply",
                            "instances",
                            "history",
                            "rollback",
                            "environment",
                            "token",
                            "console")),
            new Task("Files", List.of("list", "edit", "unset", "diff", "file")),
            new Task(
                    "Releases",
                    List.of("release", "rollout", "restart", "canary", "flag", "change", "promote", "repeat")),
            new Task("Applications", List.of("exec", "agent", "metrics", "tune", "application")),
            new Task("Administration", List.of("server", "cluster", "login", "user", "audit")));

    /** The options that are listed first. */
    private static final Set<String> COMMON = Set.of("-f", "--message", "--dry-run", "--strategy", "--wait");

    /** The options that the everyday commands show under a heading of their own, in this order. */
    private static final Map<String, List<String>> EVERYDAY_OPTIONS = Map.of(
            "attune set", List.of("--message", "--dry-run", "--secret", "--file", "--submit"),
            "attune apply", List.of("--dry-run", "--message", "--prune", "--wait", "--from"),
            "attune history", List.of("--since", "--key", "--limit"),
            "attune rollback", List.of("--write", "--to", "--dry-run", "--message", "--yes"));

    private record Task(String heading, List<String> commands) {}

    private HelpLayout() {}

    /** Applies this layout to a command and all its subcommands. */
    public static void apply(CommandLine root) {
        each(root);
        Map<String, IHelpSectionRenderer> sections = root.getHelpSectionMap();
        sections.remove(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST);
        sections.remove(UsageMessageSpec.SECTION_KEY_OPTION_LIST);
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpLayout::commandsByTask);
        // Picocli would break a long path into lines.
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, help -> help.footer() + locateManual());
    }

    private static String locateManual() {
        return InstalledManual.findFolder()
                .map(folder -> "Manual: " + folder.resolve("index.html")
                        + "\nIt is also at /manual/ on any node. To start, run 'attune help getting-started'.\n")
                .orElse("Manual: /manual/ on any node.\n");
    }

    private static void each(CommandLine command) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        usage.width(WIDTH);
        usage.abbreviateSynopsis(true);
        usage.commandListHeading("");
        Map<String, IHelpSectionRenderer> sections = command.getHelpSectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_DESCRIPTION, HelpLayout::description);
        sections.put(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST, HelpLayout::arguments);
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpLayout::options);
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpLayout::commands);
        for (CommandLine below : new LinkedHashSet<>(command.getSubcommands().values())) {
            each(below);
            UsageMessageSpec deeper = below.getCommandSpec().usageMessage();
            if (deeper.footer().length == 0)
                deeper.footer("", "Options for the address, the token and the output: attune options");
        }
    }

    private static String description(Help help) {
        return help.description()
                + ProtectionHelp.find(help.commandSpec())
                        .map(text -> wrap(text, 0) + "See: attune help protect\n")
                        .orElse("");
    }

    private static String arguments(Help help) {
        String text = help.parameterList();
        return examples(help) + (text.isEmpty() ? "" : "\nArguments:\n" + text);
    }

    private static String examples(Help help) {
        List<String> lines = HelpExamples.find(help.commandSpec());
        if (lines.isEmpty()) return "";
        return (lines.size() == 1 ? "\nExample:\n" : "\nExamples:\n")
                + String.join("\n", lines).indent(2);
    }

    private static String options(Help help) {
        CommandSpec command = help.commandSpec();
        boolean global = command.name().equals(GLOBAL_OPTIONS);
        List<OptionSpec> own = command.options().stream()
                .filter(each -> !each.hidden() && (global || !each.inherited() && !isStandard(each)))
                .sorted(Comparator.comparing(each -> rank(command, each)))
                .toList();
        List<OptionSpec> common = EVERYDAY_OPTIONS.getOrDefault(command.qualifiedName(), List.of()).stream()
                .map(command::findOption)
                .toList();
        if (common.isEmpty()) return listOptions(help, "Options", own);
        List<OptionSpec> others =
                own.stream().filter(each -> !common.contains(each)).toList();
        return listOptions(help, "Common options", common) + listOptions(help, "Other options", others);
    }

    private static String listOptions(Help help, String heading, List<OptionSpec> options) {
        if (options.isEmpty()) return "";
        Help.Layout layout = help.createDefaultLayout();
        layout.addOptions(options, help.parameterLabelRenderer());
        return "\n" + heading + ":\n" + layout;
    }

    /** Orders the common options first, then the command's own, and then those that it shares with other commands. */
    private static int rank(CommandSpec command, OptionSpec option) {
        if (Stream.of(option.names()).anyMatch(COMMON::contains)) return 0;
        boolean shared = command.mixins().values().stream()
                .anyMatch(mixin -> mixin.options().contains(option));
        return shared ? 2 : 1;
    }

    private static boolean isStandard(OptionSpec option) {
        return option.usageHelp() || option.versionHelp();
    }

    private static Map<String, String> summaries(Help help) {
        Map<String, String> summaries = new LinkedHashMap<>();
        for (Help each : help.subcommands().values()) {
            String[] description = each.commandSpec().usageMessage().description();
            String[] header = each.commandSpec().usageMessage().header();
            summaries.put(each.commandSpec().name(), firstSentence(header.length > 0 ? header[0] : description[0]));
        }
        return summaries;
    }

    private static String firstSentence(String text) {
        int end = text.indexOf(". ");
        return end < 0 ? text : text.substring(0, end + 1);
    }

    private static String commands(Help help) {
        Map<String, String> all = summaries(help);
        return all.isEmpty() ? "" : section("Commands", all, indent(all));
    }

    private static String commandsByTask(Help help) {
        Map<String, String> rest = summaries(help);
        int indent = indent(rest);
        var text = new StringBuilder();
        for (Task task : TASKS) {
            Map<String, String> some = new LinkedHashMap<>();
            for (String name : task.commands()) {
                String summary = rest.remove(name);
                if (summary != null) some.put(name, summary);
            }
            text.append(section(task.heading(), some, indent));
        }
        return text + "\nMore: " + wrap(String.join(", ", new TreeSet<>(rest.keySet())), "More: ".length());
    }

    /** Returns the column at which the summaries begin. */
    private static int indent(Map<String, String> summaries) {
        return 4 + summaries.keySet().stream().mapToInt(String::length).max().orElse(0);
    }

    private static String section(String heading, Map<String, String> summaries, int indent) {
        var text = new StringBuilder("\n" + heading + ":\n");
        summaries.forEach((name, summary) -> {
            text.append("  ").append(name).append(" ".repeat(indent - 2 - name.length()));
            text.append(wrap(summary, indent));
        });
        return text.toString();
    }

    /** Breaks a text that starts at a column into lines with that indent. */
    private static String wrap(String words, int indent) {
        var text = new StringBuilder();
        int column = indent;
        for (String word : words.split(" ", -1)) {
            if (column > indent && column + 1 + word.length() > WIDTH) {
                text.append('\n').append(" ".repeat(indent));
                column = indent;
            }
            if (column > indent) text.append(' ');
            text.append(word);
            column += (column > indent ? 1 : 0) + word.length();
        }
        return text.append('\n').toString();
    }
}
