package dev.attune.config.format;

import dev.attune.model.config.KeyPath;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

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

    /** Returns the form in which Spring's spellings of a name are equal. */
    public static String relax(String key) {
        return key.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Returns whether one pattern matches a key. Each literal piece matches at its first occurrence, so both lengths limit the work. */
    public static boolean matches(String pattern, String key) {
        if (pattern.indexOf('*') < 0) return key.startsWith(pattern) && endsSegment(key, pattern.length());
        return matches(pattern.split("\\*", -1), key);
    }

    /** Works like {@link #matches(String, String)}, and splits the pattern only once. */
    public static Predicate<String> compile(String pattern) {
        String[] pieces = pattern.split("\\*", -1);
        return key -> matches(pieces, key);
    }

    private static boolean matches(String[] pieces, String key) {
        if (!key.startsWith(pieces[0])) return false;
        int at = pieces[0].length();
        for (int i = 1; i < pieces.length; i++) {
            int found = key.indexOf(pieces[i], at);
            while (i == pieces.length - 1 && found >= 0 && !endsSegment(key, found + pieces[i].length()))
                found = key.indexOf(pieces[i], found + 1);
            if (found < 0) return false;
            at = found + pieces[i].length();
        }
        return endsSegment(key, at);
    }

    /** Returns whether a name of the key ends at this index. */
    public static boolean endsSegment(String key, int at) {
        return at == key.length() || ".[@".indexOf(key.charAt(at)) >= 0;
    }
}
