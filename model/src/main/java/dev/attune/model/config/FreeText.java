package dev.attune.model.config;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Keeps marked secrets out of texts that are stored in plaintext, such as messages, reasons and descriptions. */
public final class FreeText {
    // A mark before a blank or an ellipsis only mentions the syntax. A whole path segment or quoted string is a
    // template variable.
    private static final Pattern SECRET = Pattern.compile("(?is)(?<!\\$)\\{secret}(?![}…]|\\p{Punct}{0,3}(?:\\s|$))"
            + "(?!(?<=/.{8})[/:?\"'])(?!(?<=\".{8})\"[,}\\]]).*");
    private static final String MARK = "{secret}";
    private static final int MARK_LENGTH = MARK.length();
    // The bytes around a mark that decide whether a value follows it.
    private static final int CONTEXT_BYTES = 8;

    private FreeText() {}

    /** Returns the text, or fails with {@code INVALID_ARGUMENT} if it contains a marked secret. */
    public static String requireNoSecret(String field, String text) {
        if (!hasSecret(text)) return text;
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT,
                field
                        + ": has a {secret} mark, but would be stored in plaintext (expected: secrets only in the content of a file)");
    }

    /** Fails with {@code INVALID_ARGUMENT} if the bytes, read as UTF-8, contain a marked secret. */
    public static void requireNoSecret(String field, Bytes content) {
        byte[] bytes = content.unsafeArray();
        for (int at = 0; at + MARK_LENGTH < bytes.length; at++) {
            if (bytes[at] != '{' || bytes[at + MARK_LENGTH - 1] != '}') continue;
            int from = Math.max(0, at - 1);
            int to = Math.min(bytes.length, at + MARK_LENGTH + CONTEXT_BYTES);
            requireNoSecret(field, new String(bytes, from, to - from, StandardCharsets.UTF_8));
        }
    }

    /** Returns the labels in key order, with marked secrets masked. */
    public static SortedMap<String, String> redactLabels(Map<String, String> labels) {
        SortedMap<String, String> redacted = new TreeMap<>();
        labels.forEach((name, value) -> redacted.put(redact(name), redact(value)));
        return redacted;
    }

    /** Returns whether the text contains a secret marker that is directly followed by a value. */
    public static boolean hasSecret(String text) {
        // A search by the pattern alone would start at every character of a large request.
        for (int at = text.indexOf('{'); at >= 0; at = text.indexOf('{', at + 1))
            if (text.regionMatches(true, at, MARK, 0, MARK_LENGTH))
                return SECRET.matcher(text).find();
        return false;
    }

    /**
     * Masks the text from the first marked secret to the end. Use this method when the sender cannot correct the text,
     * as with a log line.
     */
    public static String redact(String text) {
        return hasSecret(text) ? SECRET.matcher(text).replaceFirst(MaskedSecrets.MASK) : text;
    }
}
