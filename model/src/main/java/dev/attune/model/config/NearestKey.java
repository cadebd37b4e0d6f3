package dev.attune.model.config;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the key that the writer of an unknown key probably meant. Immutable.
 *
 * <p>Internal: public only for Attune's own modules.
 */
public final class NearestKey {
    /** The number of keys of one change that get a suggestion. More unknown keys than this are data, not mistakes. */
    public static final int SUGGESTIONS_MAX = 100;

    // A looked-up name can include a default value, which may be a secret.
    private static final Pattern PLAIN_KEY = Pattern.compile("[\\w.\\[\\]-]{1," + KeyStatus.KEY_LENGTH_MAX + "}");
    private static final Pattern WORD_BOUNDARY = Pattern.compile("[._-]|(?<=[a-z0-9])(?=[A-Z])");
    private static final Pattern LAST_INDEX = Pattern.compile("\\[\\d+]$");
    private static final int WORD_LENGTH_MIN = 3;
    private static final int TWO_TYPOS_LENGTH_MIN = 8;

    // The distances that follow those of one and two typos.
    private static final int REORDERED = 3;
    private static final int ABBREVIATED = 4;
    private static final int MISPLACED = 5;
    private static final int UNRELATED = 6;

    private final String key;
    private final List<String> segments;
    private final List<String> words;
    private final boolean hasKnownRoot;

    private NearestKey(String key, Collection<String> known) {
        this.key = key;
        this.segments = splitSegments(key);
        this.words = splitWords(key);
        String root = key.substring(0, key.indexOf('.') + 1);
        this.hasKnownRoot = known.stream().anyMatch(each -> each.startsWith(root));
    }

    /** Returns the words that suggest the nearest of the known keys; empty if none is near. Of equally near keys, the first wins. */
    public static String suggest(String unknown, Collection<String> known) {
        return find(unknown, known)
                .map(nearest -> "did you mean " + nearest + "?")
                .orElse("");
    }

    /** Returns the nearest of the known keys, if any is near. */
    public static Optional<String> find(String unknown, Collection<String> known) {
        NearestKey search = new NearestKey(LAST_INDEX.matcher(unknown).replaceFirst(""), known);
        String nearest = "";
        int least = UNRELATED;
        for (String each : known) {
            int distance = search.measure(each);
            if (distance >= least
                    || each.equals(search.key)
                    || !PLAIN_KEY.matcher(each).matches()) continue;
            least = distance;
            nearest = each;
        }
        return nearest.isEmpty() ? Optional.empty() : Optional.of(nearest);
    }

    /** Compares only the segments that differ, so that a long common prefix does not make two short names similar. */
    private int measure(String candidate) {
        List<String> other = splitSegments(candidate);
        int shared = Math.min(segments.size(), other.size());
        int head = 0;
        while (head < shared && segments.get(head).equals(other.get(head))) head++;
        int tail = 0;
        while (head + tail < shared
                && segments.get(segments.size() - 1 - tail).equals(other.get(other.size() - 1 - tail))) tail++;
        String mine = String.join("", segments.subList(head, segments.size() - tail));
        String theirs = String.join("", other.subList(head, other.size() - tail));
        if (mine.equals(theirs)) return 0;
        if (head + tail == shared) {
            // Any feature has a key "enabled", so that name alone shows no relation.
            boolean oneLevelOff = tail > 0 && shared > 1 && Math.abs(segments.size() - other.size()) == 1;
            // A library that is not installed has its own server.port.
            boolean foreign = head == 0 && segments.size() > other.size() && !hasKnownRoot;
            return oneLevelOff && !foreign && !key.endsWith(".enabled") ? MISPLACED : UNRELATED;
        }
        int length = Math.max(mine.length(), theirs.length());
        int allowed = length >= TWO_TYPOS_LENGTH_MIN ? 2 : 1;
        if (length >= WORD_LENGTH_MIN && Math.abs(mine.length() - theirs.length()) <= allowed) {
            int typos = countTypos(mine, theirs);
            // Numbered keys are siblings.
            if (typos <= allowed)
                return mine.replaceAll("\\d", "").equals(theirs.replaceAll("\\d", "")) ? UNRELATED : typos;
        }
        return head == 0 ? UNRELATED : compareWords(words, splitWords(candidate));
    }

    private static int compareWords(List<String> mine, List<String> theirs) {
        if (mine.size() != theirs.size()) return UNRELATED;
        if (mine.containsAll(theirs) && theirs.containsAll(mine)) return REORDERED;
        for (int i = 0; i < mine.size(); i++) {
            String one = mine.get(i);
            String other = theirs.get(i);
            boolean abbreviated = Math.min(one.length(), other.length()) >= WORD_LENGTH_MIN
                    && (one.startsWith(other) || other.startsWith(one));
            if (!abbreviated && !one.equals(other)) return UNRELATED;
        }
        return ABBREVIATED;
    }

    /** Returns the edit distance, in which swapping two adjacent characters is one edit. */
    private static int countTypos(String one, String other) {
        // A row depends only on the two before it.
        int[][] rows = new int[3][other.length() + 1];
        for (int j = 0; j <= other.length(); j++) rows[0][j] = j;
        for (int i = 1; i <= one.length(); i++) {
            int[] row = rows[i % 3];
            int[] above = rows[(i - 1) % 3];
            row[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int replaced = above[j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, Math.min(above[j], row[j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1))
                    row[j] = Math.min(row[j], rows[(i - 2) % 3][j - 2] + 1);
            }
        }
        return rows[one.length() % 3][other.length()];
    }

    private static List<String> splitSegments(String name) {
        String start = name.substring(0, Math.min(name.length(), KeyStatus.KEY_LENGTH_MAX));
        return List.of(
                start.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "").split("\\.", -1));
    }

    private static List<String> splitWords(String name) {
        return WORD_BOUNDARY
                .splitAsStream(name)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }
}
