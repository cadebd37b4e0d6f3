package dev.attune.cli.output;

import dev.attune.model.text.UrlCredentials;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Where a command reads and writes: answers on {@code out}, everything about them on {@code err}.
 *
 * @param interactive a person looks at {@code err}, so progress is worth drawing
 */
public record Terminal(InputStream in, PrintStream out, PrintStream err, boolean interactive) {
    /** This process's own streams, in UTF-8. */
    public static Terminal system() {
        return new Terminal(
                System.in,
                new PrintStream(
                        new java.io.FileOutputStream(java.io.FileDescriptor.out), false, StandardCharsets.UTF_8),
                new PrintStream(new java.io.FileOutputStream(java.io.FileDescriptor.err), true, StandardCharsets.UTF_8),
                // The launcher knows; System.console() also asks about standard input, which may be a file.
                Boolean.getBoolean("attune.interactive"));
    }

    /** Prints text of others without its control characters, then a newline. */
    public void print(String text) {
        out.println(SafeText.of(text));
        out.flush();
    }

    /** Prints a message on {@code err}, without the credentials of URLs. */
    public void say(String text) {
        err.println(SafeText.of(UrlCredentials.hide(text)));
    }

    /** Asks a question, and returns whether the next line of the input is a yes. */
    public boolean confirm(String question) throws IOException {
        err.print(question + " [y/N] ");
        err.flush();
        StringBuilder answer = new StringBuilder();
        for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) answer.append((char) c);
        return answer.toString().strip().matches("(?i)y(es)?");
    }

    /** A progress line for work of {@code total} units; {@code total} is 0 when it is not known. */
    public Progress progress(String what, long total) {
        return new Progress(this, what, total);
    }
}
