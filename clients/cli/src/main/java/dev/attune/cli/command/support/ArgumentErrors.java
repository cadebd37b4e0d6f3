package dev.attune.cli.command.support;

import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Terminal;
import dev.attune.model.text.UrlCredentials;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says what is wrong with a command line, in one line, and where help is, in another. */
public final class ArgumentErrors implements IParameterExceptionHandler {
    private final Terminal terminal;
    private final int exit;

    /** @param exit what the process ends with */
    public ArgumentErrors(Terminal terminal, int exit) {
        this.terminal = terminal;
        this.exit = exit;
    }

    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        String message = failure instanceof UnmatchedArgumentException unmatched
                ? unmatched(unmatched, command)
                : String.valueOf(failure.getMessage());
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
        // Of an option only its name: what was meant as its value may be a secret.
        String word = all.isEmpty() ? "" : all.get(0).split("=", 2)[0];
        if (word.startsWith("-")) {
            List<String> names = new ArrayList<>();
            for (OptionSpec each : command.getCommandSpec().options())
                if (!each.hidden()) names.addAll(List.of(each.names()));
            return "unknown option " + word + meant(word, names)
                    + (command.getCommandName().equals("set")
                            ? " (put -- before a value that starts with a dash)"
                            : "");
        }
        if (!command.getSubcommands().isEmpty()) {
            List<String> names = command.getSubcommands().values().stream()
                    .map(CommandLine::getCommandName)
                    .toList();
            return "unknown command '" + word + "'" + meant(word, names);
        }
        return "unexpected argument '" + word + "'";
    }

    private static String meant(String word, List<String> names) {
        return NearestName.of(word, names)
                .map(each -> "; did you mean " + each + "?")
                .orElse("");
    }
}
