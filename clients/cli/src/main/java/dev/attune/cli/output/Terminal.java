package dev.attune.cli.output;

import dev.attune.model.text.UrlCredentials;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * The streams of a command. Results go to {@code out}, and messages and progress go to {@code err}.
 *
 * @param interactive whether the output goes to a terminal, so that progress is drawn
 */
public record Terminal(InputStream in, PrintStream out, PrintStream err, boolean interactive) {
    /** Returns the standard streams of this process, in UTF-8. */
    public static Terminal system() {
        return new Terminal(
                System.in,
                new PrintStream(
                        new java.io.FileOutputStream(java.io.FileDescriptor.out), false, StandardCharsets.UTF_8),
                new PrintStream(new java.io.FileOutputStream(java.io.FileDescriptor.err), true, StandardCharsets.UTF_8),
                // Set by the launcher. System.console() also requires a terminal on standard input, which may be a
                // file.
                Boolean.getBoolean("attune.interactive"));
    }

    /** Prints untrusted text without its control characters, followed by a newline. */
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
        return ask(question + " [y/N]").matches("(?i)y(es)?");
    }

    /** Asks a question, and returns the next line of the input. */
    public String ask(String question) throws IOException {
        err.print(question + " ");
        err.flush();
        StringBuilder answer = new StringBuilder();
        for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) answer.append((char) c);
        return answer.toString().strip();
    }

    /** Creates a progress line for {@code total} units of work; 0 if the total is unknown. */
    public Progress progress(String what, long total) {
        return new Progress(this, what, total);
    }
}
