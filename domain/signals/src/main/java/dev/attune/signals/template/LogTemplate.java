package dev.attune.signals.template;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The common pattern of similar log lines.
 *
 * @param id a hash of the application and the tokens of the first line; stays the same as the template is generalized
 * @param tokens the words, with {@value #ANY} where lines differ
 * @param firstMillis when the first line arrived
 * @param lines the number of matching lines
 * @param examples at most three masked lines
 */
public record LogTemplate(String id, List<String> tokens, long firstMillis, long lines, List<String> examples) {
    /** The wildcard token. */
    public static final String ANY = "<*>";

    private static final int EXAMPLES = 3;

    public LogTemplate {
        tokens = List.copyOf(tokens);
        examples = List.copyOf(examples);
    }

    /** Returns the share of equal tokens. The line must have as many tokens as the template. */
    double similarity(List<String> line) {
        int same = 0;
        for (int i = 0; i < tokens.size(); i++) if (tokens.get(i).equals(line.get(i))) same++;
        return tokens.isEmpty() ? 1 : (double) same / tokens.size();
    }

    int countWildcards() {
        return Collections.frequency(tokens, ANY);
    }

    /** Returns the template with one more line. Tokens that differ become wildcards, and the id stays the same. */
    LogTemplate with(List<String> line) {
        List<String> merged = new ArrayList<>(tokens);
        for (int i = 0; i < merged.size(); i++) if (!merged.get(i).equals(line.get(i))) merged.set(i, ANY);
        List<String> more = examples;
        String example = String.join(" ", line);
        if (examples.size() < EXAMPLES && !examples.contains(example)) {
            more = new ArrayList<>(examples);
            more.add(example);
        }
        return new LogTemplate(id, merged, firstMillis, lines + 1, more);
    }

    public String text() {
        return String.join(" ", tokens);
    }

    /** Returns the approximate memory of the template, with its entries in the search tree. */
    long estimateBytes() {
        long bytes = 600;
        for (String each : tokens) bytes += 48L + each.length();
        for (String each : examples) bytes += 48L + each.length();
        return bytes;
    }
}
