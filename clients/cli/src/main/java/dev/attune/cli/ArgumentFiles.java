package dev.attune.cli;

import dev.attune.cli.command.instances.ExecCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.InitializationException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Expands {@code @file} and {@code @@} as picocli does, except in the value of {@code set} and in the arguments of a program. */
final class ArgumentFiles {
    private static final Set<String> TEXT_LABELS = Set.of("TEXT", "KEY", "VALUE", "KEY=VALUE");

    private CommandLine command;
    private @Nullable OptionSpec pendingOption;
    private int position;
    private boolean optionsEnded;
    private boolean afterCommandName;

    private ArgumentFiles(CommandLine root) {
        command = root;
    }

    /** Returns the expanded arguments, and warns about each expansion that may have changed the user's text. */
    static String[] expand(CommandLine root, String[] arguments, Consumer<String> warnings) {
        var cursor = new ArgumentFiles(root);
        List<String> expanded = new ArrayList<>();
        for (String argument : arguments) {
            List<String> words =
                    argument.startsWith("@") && !cursor.expectsLiteral() ? read(argument) : List.of(argument);
            if (!words.equals(List.of(argument)) && TEXT_LABELS.contains(cursor.findLabel()))
                warnings.accept("attune: warning: " + cursor.findLabel()
                        + (argument.startsWith("@@")
                                ? " lost its first @."
                                : " was read from the file " + argument.substring(1) + ".")
                        + " To pass the argument as it is, put another @ before it.");
            words.forEach(cursor::advance);
            expanded.addAll(words);
        }
        return expanded.toArray(String[]::new);
    }

    private static List<String> read(String argument) {
        try {
            return new CommandLine(CommandSpec.create())
                    .setUnmatchedArgumentsAllowed(true)
                    .parseArgs(argument)
                    .expandedArgs();
        } catch (InitializationException notAFile) {
            return List.of(argument);
        }
    }

    private boolean expectsLiteral() {
        if (command.isStopAtPositional()) return position > 0;
        return command.getCommandName().equals("set") && findLabel().equals("VALUE");
    }

    /** Returns the label of the parameter that takes the next argument, or an empty string. */
    private String findLabel() {
        if (pendingOption != null) return pendingOption.paramLabel();
        for (var each : command.getCommandSpec().positionalParameters())
            if (each.index().contains(position)) return each.paramLabel();
        return "";
    }

    private void advance(String word) {
        CommandLine subcommand = command.getSubcommands().get(word);
        if (pendingOption != null) {
            pendingOption = null;
        } else if (!optionsEnded && word.matches("(?s)-[-a-zA-Z].*")) {
            optionsEnded = word.equals("--");
            OptionSpec option = command.getCommandSpec().optionsMap().get(word);
            if (option != null && option.arity().min() > 0) pendingOption = option;
        } else if (subcommand != null) {
            command = subcommand;
            position = 0;
        } else if (!(afterCommandName && command.isStopAtPositional() && ExecCommand.isAddress(word))) {
            position++;
        }
        afterCommandName = subcommand != null;
    }
}
