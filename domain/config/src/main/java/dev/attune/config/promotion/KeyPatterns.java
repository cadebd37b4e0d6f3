package dev.attune.config.promotion;

import java.util.List;
import java.util.Locale;

/** Selects keys. A pattern matches a key and all keys below it, and {@code *} stands for any characters. */
public record KeyPatterns(List<String> patterns) {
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

    private static String relax(String key) {
        return key.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Returns whether one pattern matches a key. */
    public static boolean matches(String pattern, String key) {
        String[] pieces = pattern.split("\\*", -1);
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

    static boolean endsSegment(String key, int at) {
        return at == key.length() || ".[@".indexOf(key.charAt(at)) >= 0;
    }
}
