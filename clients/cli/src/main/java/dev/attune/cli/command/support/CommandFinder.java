package dev.attune.cli.command.support;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Finds a command even if the user has left out its group, as in {@code protect} for {@code environment protect}. */
final class CommandFinder {
    private CommandFinder() {}

    /** Returns the command that the words name below a group, or else all those that they name further down. */
    static List<CommandLine> find(CommandLine group, List<String> words) {
        List<CommandLine> exact = descend(group, words).toList();
        return exact.isEmpty()
                ? listVisible(group).flatMap(each -> descend(each, words)).toList()
                : exact;
    }

    private static Stream<CommandLine> descend(CommandLine group, List<String> words) {
        if (words.isEmpty()) return Stream.of(group);
        return Stream.ofNullable(group.getSubcommands().get(words.get(0)))
                .flatMap(next -> descend(next, words.subList(1, words.size())));
    }

    /** Returns the commands at any depth below a group that its help shows. */
    static Stream<CommandLine> listVisible(CommandLine group) {
        return group.getSubcommands().values().stream()
                .distinct()
                .filter(each -> !each.getCommandSpec().usageMessage().hidden())
                .flatMap(each -> Stream.concat(Stream.of(each), listVisible(each)));
    }

    /** Returns the full names of commands, without {@code attune}. */
    static String join(List<CommandLine> commands) {
        return commands.stream()
                .map(each -> each.getCommandSpec().qualifiedName().substring("attune ".length()))
                .collect(Collectors.joining(", "));
    }
}
