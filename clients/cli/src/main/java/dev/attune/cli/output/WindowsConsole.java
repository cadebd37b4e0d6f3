package dev.attune.cli.output;

import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Opens the standard streams on Windows, where a console has its own code page. Pipes and files get UTF-8. */
public final class WindowsConsole {
    private WindowsConsole() {}

    @SuppressWarnings("SystemConsoleNull") // isTerminal covers the newer versions
    public static Terminal open() {
        Console console = System.console();
        if (console == null || !isTerminal(console)) return Terminal.system();
        return new Terminal(System.in, open(FileDescriptor.out, console), open(FileDescriptor.err, console), true);
    }

    private static PrintStream open(FileDescriptor stream, Console console) {
        return new PrintStream(
                new CodePageOutput(new FileOutputStream(stream), console.charset()), true, StandardCharsets.UTF_8);
    }

    /** From Java 22, redirected streams can have a console too. */
    private static boolean isTerminal(Console console) {
        try {
            return Boolean.TRUE.equals(Console.class.getMethod("isTerminal").invoke(console));
        } catch (ReflectiveOperationException e) {
            return true;
        }
    }
}
