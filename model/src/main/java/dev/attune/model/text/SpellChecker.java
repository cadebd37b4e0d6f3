package dev.attune.model.text;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Finds the names that a misspelled one may stand for. Ignores letter case. */
public final class SpellChecker {
    private static final int SUGGESTIONS_MAX = 3;
    // The distance takes quadratic time, for each of thousands of names.
    private static final int COMPARED_LENGTH = 64;

    private SpellChecker() {}

    /** Returns the most similar name, if it is close enough to be what the word means. A prefix counts as one mistake. */
    public static Optional<String> findNearest(String word, Collection<String> names) {
        if (word.length() < 2) return Optional.empty();
        return names.stream()
                .map(name -> Map.entry(name, name.startsWith(word) ? 1 : countMistakes(word, name)))
                .filter(each -> each.getValue() <= Math.max(1, word.length() / 3))
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    /** Returns the end of a sentence that lists the most similar names, however distant; empty if there are none. */
    public static String describeNearest(String word, Collection<String> names) {
        List<String> nearest = names.stream()
                .map(name -> Map.entry(name, countMistakes(word, name)))
                .sorted(Map.Entry.comparingByValue())
                .limit(SUGGESTIONS_MAX)
                .map(Map.Entry::getKey)
                .toList();
        return nearest.isEmpty() ? "" : "; nearest names: " + String.join(", ", nearest);
    }

    /** Counts the characters that were added, left out, replaced or swapped with a neighbor, among the first 64. */
    public static int countMistakes(String word, String name) {
        String from = normalize(word);
        String to = normalize(name);
        int[][] cost = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    cost[i][j] = i + j;
                    continue;
                }
                int replaced = cost[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                cost[i][j] = Math.min(replaced, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
                boolean swapped = i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1);
                if (swapped) cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
            }
        }
        return cost[from.length()][to.length()];
    }

    private static String normalize(String name) {
        return name.substring(0, Math.min(name.length(), COMPARED_LENGTH)).toLowerCase(Locale.ROOT);
    }
}
