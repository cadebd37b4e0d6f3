package dev.attune.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Splits a command line into arguments by the rules of the Microsoft C runtime, which Windows shells quote for. */
final class WindowsCommandLine {
    private static final Pattern SINGLE_QUOTE = Pattern.compile("(^|\\s)'");

    private WindowsCommandLine() {}

    static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            if (isSeparator(line.charAt(at))) at++;
            else at = readWord(line, at, words);
        }
        return words;
    }

    /** Returns whether a word begins with a single quote, as when a line for Bash is pasted into the Command Prompt. */
    static boolean hasSingleQuotes(String line) {
        return SINGLE_QUOTE.matcher(line.replaceAll("\"[^\"]*\"", "_")).find();
    }

    /** Adds the word that begins at {@code start}, and returns the position after it. */
    private static int readWord(String line, int start, List<String> words) {
        StringBuilder word = new StringBuilder();
        boolean quoted = false;
        int backslashes = 0;
        int at = start;
        while (at < line.length() && (quoted || !isSeparator(line.charAt(at)))) {
            char next = line.charAt(at++);
            if (next != '"') {
                word.append(next);
            } else {
                // Backslashes escape each other and a quote, but only directly before a quote.
                word.setLength(word.length() - (backslashes + 1) / 2);
                if (backslashes % 2 == 1) word.append('"');
                else if (quoted && line.startsWith("\"", at)) word.append(line.charAt(at++));
                else quoted = !quoted;
            }
            backslashes = next == '\\' ? backslashes + 1 : 0;
        }
        words.add(word.toString());
        return at;
    }

    private static boolean isSeparator(char character) {
        return character == ' ' || character == '\t';
    }
}
