package dev.attune.examples.demo;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Prints the demo as a terminal session: numbered headings, commands and their output. */
final class Transcript {
    private static final int COLUMNS = 100;
    private static final String INDENT = "    ";

    private final PrintStream out;
    private final boolean styled;
    private int step;

    Transcript(PrintStream out, boolean styled) {
        this.out = out;
        this.styled = styled;
    }

    void printHeading(String title) {
        String heading = ++step + ". " + title;
        out.println("\n" + (styled ? "\u001b[1m" + heading + "\u001b[0m" : heading));
    }

    /** Prints a command so that it can be pasted into a shell. */
    void printCommand(String program, String... arguments) {
        List<String> words = new ArrayList<>(List.of("$", program));
        for (String each : arguments) words.add(quote(each));
        printWrapped(words, " \\");
    }

    /** Returns text as one word of a shell command. */
    static String quote(String text) {
        return text.matches("[\\w./:=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Prints the demo's own words as a shell comment, which sets them apart from output. */
    void printComment(String text) {
        printOutput("# " + text);
    }

    void printOutput(String text) {
        text.lines().forEach(line -> printWrapped(List.of(line.split(" ", -1)), ""));
    }

    private void printWrapped(List<String> words, String continuation) {
        StringBuilder line = new StringBuilder(words.get(0));
        for (String word : words.subList(1, words.size())) {
            if (line.length() + 1 + word.length() + continuation.length() <= COLUMNS) {
                line.append(' ').append(word);
            } else {
                out.println(line + continuation);
                line = new StringBuilder(INDENT + word);
            }
        }
        out.println(line);
    }
}
