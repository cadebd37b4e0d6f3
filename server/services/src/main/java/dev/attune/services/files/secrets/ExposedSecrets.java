package dev.attune.services.files.secrets;

import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import java.util.List;

/** Finds released secrets that a new content repeats in plaintext, for example in a moved list element or in a comment. */
public final class ExposedSecrets {
    // Shorter secrets often occur by chance.
    private static final int LENGTH_MIN = 6;
    private static final long COMPARISONS_MAX = 4_000_000_000L;

    private ExposedSecrets() {}

    /** Fails with {@code FAILED_PRECONDITION}, unless the release already had the same text in plaintext. */
    public static void requireNone(Secrets secrets, Coordinate file, Bytes released, Document content) {
        String old = TextFile.shown(released);
        List<String> plaintexts = SecretSyntax.findEncrypted(old).stream()
                .map(each -> secrets.toComparable(file, each, any -> true))
                .map(ExposedSecrets::removeQuoting)
                .filter(each -> each.length() >= LENGTH_MIN)
                .distinct()
                .toList();
        String before = removeQuoting(Secrets.mask(old));
        String after = removeQuoting(Secrets.mask(content.text()));
        if (plaintexts.isEmpty() || before.equals(after)) return;
        // In the text, a value may have escapes.
        List<String> values = content.values().stream()
                .distinct()
                .map(Secrets::mask)
                .map(ExposedSecrets::removeQuoting)
                .toList();
        if (sumLengths(plaintexts) * (before.length() + Math.max(after.length(), sumLengths(values))) > COMPARISONS_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The file is too large to check that its secrets stay encrypted (limit: " + COMPARISONS_MAX
                            + " for their length × the length of the old and new content; expected: attune put)");

        for (String each : plaintexts)
            if (!before.contains(each)
                    && (after.contains(each) || values.stream().anyMatch(value -> value.contains(each))))
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "The content repeats a secret of " + file + " in plaintext (expected: " + SecretSyntax.MARK
                                + " before each secret, and none in a comment)");
    }

    /** A line that was commented out keeps its escapes. */
    private static String removeQuoting(String text) {
        return text.replace("\\", "").replace("'", "");
    }

    private static long sumLengths(List<String> texts) {
        return texts.stream().mapToLong(String::length).sum();
    }
}
