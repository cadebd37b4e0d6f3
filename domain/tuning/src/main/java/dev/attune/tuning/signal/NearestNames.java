package dev.attune.tuning.signal;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Finds the names that a misspelt one may stand for. */
public final class NearestNames {
    private static final int SUGGESTIONS_MAX = 3;
    // The distance takes quadratic time, for each of thousands of names.
    private static final int COMPARED_LENGTH = 64;

    private NearestNames() {}

    /** Returns the end of a sentence that lists the most similar names; empty if there are none. */
    public static String suggest(String wanted, Collection<String> names) {
        List<String> nearest = names.stream()
                .map(name -> Map.entry(name, editDistance(truncate(wanted), truncate(name))))
                .sorted(Map.Entry.comparingByValue())
                .limit(SUGGESTIONS_MAX)
                .map(Map.Entry::getKey)
                .toList();
        return nearest.isEmpty() ? "" : "; nearest names: " + String.join(", ", nearest);
    }

    private static int editDistance(String from, String to) {
        int[] row = new int[to.length() + 1];
        Arrays.setAll(row, j -> j);
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }

    private static String truncate(String name) {
        return name.substring(0, Math.min(name.length(), COMPARED_LENGTH));
    }
}
