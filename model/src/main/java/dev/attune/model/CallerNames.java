package dev.attune.model;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Validates and compares the names of users and tokens. Callers with the same name count as one person. */
public final class CallerNames {
    // The author names that the server itself uses, such as data-directory:n1, contain a colon.
    private static final Pattern VALID = Pattern.compile("[\\p{L}\\p{M}\\p{N}._@+'·-]{1,128}");

    private CallerNames() {}

    /** Returns the name if it is valid. Fails with {@code INVALID_ARGUMENT}. */
    public static String require(String name) {
        if (VALID.matcher(name).matches()) return name;
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT,
                "name: not allowed (expected: 1 to 128 letters of any language, digits and . _ @ + ' -)");
    }

    /** Returns the form that all spellings of a name share, whatever their letter case and Unicode normalization. */
    public static String fold(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKC)
                .strip()
                .toUpperCase(Locale.ROOT)
                .toLowerCase(Locale.ROOT);
    }

    /** Returns whether two names mean the same person. */
    public static boolean isSame(String one, String other) {
        return fold(one).equals(fold(other));
    }
}
