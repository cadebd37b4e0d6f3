package dev.attune.cli;

import java.util.ArrayList;
import java.util.List;

/** Splits a command line into arguments by the rules of the Microsoft C runtime, which Windows shells quote for. */
final class WindowsCommandLine {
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
