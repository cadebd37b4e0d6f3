package dev.attune.cli.command.support;

import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Terminal;
import dev.attune.model.text.SpellChecker;
import dev.attune.model.text.UrlCredentials;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints what is wrong with a command line, and where to find help. */
public final class ArgumentErrors implements IParameterExceptionHandler {
    /** The names that other tools have for Attune's commands. */
    private static final Map<String, String> SYNONYMS = Map.of(
            "ls", "list",
            "cat", "get",
            "show", "get",
            "rm", "delete",
            "remove", "delete",
            "log", "history",
            "revert", "rollback",
            "undo", "rollback");

    private final Terminal terminal;
    private final int exit;

    /** @param exit the exit code of the process */
    public ArgumentErrors(Terminal terminal, int exit) {
        this.terminal = terminal;
        this.exit = exit;
    }

    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        String message = failure instanceof UnmatchedArgumentException unmatched
                ? unmatched(unmatched, command)
                : failure.getMessage() + describeParameters(failure);
        if (isJson(arguments)) {
            terminal.err()
                    .println(CliJson.line(CliJson.object()
                            .put("code", "INVALID_ARGUMENT")
                            .put("message", UrlCredentials.hide(message))));
            return exit;
        }
        terminal.say("attune: " + message);
        terminal.say("Run '" + command.getCommandSpec().qualifiedName() + " --help' for help.");
        return exit;
    }

    /** The parser reports the last parameter as missing, although the user may have left out an earlier one. */
    private static String describeParameters(ParameterException failure) {
        CommandSpec command = failure.getCommandLine().getCommandSpec();
        List<String> labels = command.positionalParameters().stream()
                .filter(ArgSpec::required)
                .map(ArgSpec::paramLabel)
                .toList();
        return failure instanceof CommandLine.MissingParameterException missing
                        && missing.getMissing().stream().allMatch(ArgSpec::isPositional)
                        && labels.size() > 1
                ? " (expected: " + command.qualifiedName() + " " + String.join(" ", labels) + ")"
                : "";
    }

    private static boolean isJson(String[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            boolean named = arguments[i].equals("-o") || arguments[i].equals("--output");
            if (named && i + 1 < arguments.length && arguments[i + 1].equals("json")) return true;
            if (arguments[i].equals("-ojson") || arguments[i].equals("-o=json") || arguments[i].equals("--output=json"))
                return true;
        }
        return false;
    }

    private static String unmatched(UnmatchedArgumentException failure, CommandLine command) {
        List<String> all = failure.getUnmatched();
        // The text after = may be a secret.
        String word = all.isEmpty() ? "" : all.get(0).split("=", 2)[0];
        if (word.startsWith("-")) {
            List<String> names = new ArrayList<>();
            for (OptionSpec each : command.getCommandSpec().options())
                if (!each.hidden()) names.addAll(List.of(each.names()));
            return "unknown option " + word + suggest(SpellChecker.findNearest(word, names))
                    + (command.getCommandName().equals("set")
                            ? " (put -- before a value that starts with a dash)"
                            : "");
        }
        if (!command.getSubcommands().isEmpty()) {
            List<String> names = command.getSubcommands().values().stream()
                    .map(CommandLine::getCommandName)
                    .toList();
            return "unknown command '" + word + "'" + suggest(findCommand(command, word, names));
        }
        boolean takesContent = command.getCommandSpec().findOption("-f") != null
                && !command.getCommandName().equals("set");
        return "unexpected argument '" + word + "'" + (takesContent ? "; did you mean -f " + word + "?" : "");
    }

    /** Returns the commands that a word may mean: a synonym, those of that name further down, or a similar name. */
    private static Optional<String> findCommand(CommandLine group, String word, List<String> names) {
        String synonym = SYNONYMS.getOrDefault(word, word);
        if (names.contains(synonym)) return Optional.of(synonym);
        List<CommandLine> nested =
                CommandFinder.find(group, synonym.equals(word) ? List.of(word) : List.of("file", synonym));
        return nested.isEmpty() ? SpellChecker.findNearest(word, names) : Optional.of(CommandFinder.join(nested));
    }

    private static String suggest(Optional<String> nearest) {
        return nearest.map(name -> "; did you mean " + name + "?").orElse("");
    }
}
