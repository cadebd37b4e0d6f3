package dev.attune.cli;

import dev.attune.cli.output.Terminal;
import dev.attune.cli.output.WindowsConsole;
import java.util.List;
import java.util.Map;

/**
 * The main class behind {@code bin/attune.cmd}. The script passes its command line in a variable, because {@code java.exe} would expand
 * the wildcards in it, and replace each character outside the system's code page with a question mark.
 */
public final class WindowsLauncher {
    private static final String COMMAND_LINE = "_ATTUNE_COMMAND_LINE";
    private static final Map<String, String> PROGRAMS =
            Map.of("server", "dev.attune.server.ServerMain", "simulate", "dev.attune.simulator.run.SimulateMain");

    private WindowsLauncher() {}

    public static void main(String[] unused) throws ReflectiveOperationException {
        String line = System.getenv().getOrDefault(COMMAND_LINE, "");
        Terminal terminal = WindowsConsole.open();
        if (WindowsCommandLine.hasSingleQuotes(line))
            terminal.say(
                    "warning: on Windows, single quotes are part of the text. To quote an argument, use double quotes.");
        List<String> words = WindowsCommandLine.split(line);
        String program = words.isEmpty() ? null : PROGRAMS.get(words.get(0));
        if (program == null) {
            AttuneCli.runAndExit(words.toArray(String[]::new), terminal);
            return;
        }
        Object arguments = words.subList(1, words.size()).toArray(String[]::new);
        Class.forName(program).getMethod("main", String[].class).invoke(null, arguments);
    }
}
