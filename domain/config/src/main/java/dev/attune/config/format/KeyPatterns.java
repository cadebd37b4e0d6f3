package dev.attune.config.format;

import dev.attune.model.config.KeyPath;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;

/** Selects keys. A pattern matches a key and all keys below it, and {@code *} stands for any characters. */
public record KeyPatterns(List<String> patterns) {
    /** Stands for the content of a file that has no keys. Only the pattern {@code *} matches it. */
    public static final String WHOLE_FILE = "*";

    public KeyPatterns {
        patterns = List.copyOf(patterns);
    }

    public boolean matches(String key) {
        return patterns.stream().anyMatch(pattern -> matches(pattern, key));
    }

    /** Returns whether a key matches in any of Spring's spellings, which ignore case, dashes and underscores. */
    public boolean matchesAnySpelling(String key) {
        String relaxed = relax(key);
        return patterns.stream().anyMatch(pattern -> matches(relax(pattern), relaxed));
    }

    /**
     * Returns whether a change of this key can change a selected value. Beyond {@link #matchesAnySpelling}, {@code limits[eu]} is
     * {@code limits.eu}, and {@code hosts=a,b} sets {@code hosts[0]}.
     */
    public boolean covers(String key) {
        String relaxed = relax(key);
        for (String each : patterns) {
            String pattern = relax(each);
            if (matches(pattern, relaxed) || pattern.startsWith(relaxed + "[")) return true;
            boolean brackets = pattern.contains("[") || relaxed.contains("[");
            if (brackets && matches(KeyPath.plain(pattern), KeyPath.plain(relaxed))) return true;
        }
        return false;
    }

    /** Returns whether a pattern matches the whole key as it is spelled, and not only a parent. */
    public boolean matchesExactly(String key) {
        return patterns.stream().anyMatch(pattern -> matches(pattern, key, at -> at == key.length()));
    }

    /** Returns the form in which Spring's spellings of a name are equal. */
    public static String relax(String key) {
        return key.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Returns whether one pattern matches a key. */
    public static boolean matches(String pattern, String key) {
        return matches(pattern, key, at -> endsSegment(key, at));
    }

    /** Matches each literal piece at its first occurrence. That needs no backtracking, so both lengths limit the work. */
    private static boolean matches(String pattern, String key, IntPredicate isEnd) {
        if (pattern.indexOf('*') < 0) return key.startsWith(pattern) && isEnd.test(pattern.length());
        String[] pieces = pattern.split("\\*", -1);
        if (!key.startsWith(pieces[0])) return false;
        int at = pieces[0].length();
        for (int i = 1; i < pieces.length; i++) {
            int found = key.indexOf(pieces[i], at);
            while (i == pieces.length - 1 && found >= 0 && !isEnd.test(found + pieces[i].length()))
                found = key.indexOf(pieces[i], found + 1);
            if (found < 0) return false;
            at = found + pieces[i].length();
        }
        return isEnd.test(at);
    }

    /** Returns whether a name of the key ends at this index. */
    public static boolean endsSegment(String key, int at) {
        return at == key.length() || ".[@".indexOf(key.charAt(at)) >= 0;
    }
}
