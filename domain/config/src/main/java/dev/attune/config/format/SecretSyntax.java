package dev.attune.config.format;

import dev.attune.config.record.Excerpts;
import dev.attune.model.Bytes;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.text.TextFile;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** How secrets are written in a file: marked before they are stored, encrypted in storage, masked when shown. */
public final class SecretSyntax {
    /** Precedes plaintext that is to be encrypted. */
    public static final String MARK = "{secret}";

    /** Shown instead of a secret to a caller who may not read it. */
    public static final String MASK = MaskedSecrets.MASK;

    /** The start of an encrypted value. */
    public static final String ENCRYPTED_START = "{sealed:";

    /** An encrypted value. The groups are the ID of the encryption key, the application and the ciphertext. */
    public static final Pattern ENCRYPTED =
            Pattern.compile("\\{sealed:1\\.([A-Za-z0-9-]+)\\.([A-Za-z0-9._:-]+)~([A-Za-z0-9_-]+)}");

    private static final Pattern NOT_LITERAL =
            Pattern.compile("\\{secret}|\\{sealed:|\\$\\{[\\w./#@\\[\\]-]++[:}]|\\{\\{[^{}]*+}}");

    // Two IVs, two tags and the data key, in Base64.
    private static final int EMPTY_CIPHERTEXT_LENGTH = 118;

    private static final int NAMES_LENGTH_MAX = 500;

    private SecretSyntax() {}

    /** Returns the status of secrets without a value. */
    public static String describeWithheld(List<String> names) {
        return "Withheld from programs until you set a value: "
                + Excerpts.truncate(String.join(", ", names), NAMES_LENGTH_MAX);
    }

    /** Returns whether a text has a secret without a value. The length of the ciphertext shows that, so it needs no key. */
    public static boolean hasUnset(String text) {
        return text.contains(ENCRYPTED_START)
                && ENCRYPTED
                        .matcher(text)
                        .results()
                        .anyMatch(each -> each.group(3).length() == EMPTY_CIPHERTEXT_LENGTH);
    }

    /** Works like {@link #hasUnset(String)}, and decodes only a content with secrets. */
    public static boolean hasUnset(Bytes content) {
        return mayHaveEncrypted(content) && hasUnset(TextFile.shown(content));
    }

    /** Returns whether a value is plaintext that can be encrypted: it is not empty, and has no placeholder or template expression. */
    public static boolean isLiteral(String value) {
        return !value.isEmpty()
                && (value.indexOf('{') < 0 || !NOT_LITERAL.matcher(value).find());
    }

    /** Returns the size of a value in UTF-8 after its decryption. The lengths of the ciphertexts show that, so it needs no key. */
    public static int measure(String value) {
        return Bytes.utf8(value).size()
                + ENCRYPTED
                        .matcher(value)
                        .results()
                        .mapToInt(each -> each.group(3).length() * 3 / 4
                                - EMPTY_CIPHERTEXT_LENGTH * 3 / 4
                                - each.group().length())
                        .sum();
    }

    /** Returns the encrypted values in a text. */
    public static List<String> findEncrypted(String text) {
        return text.contains(ENCRYPTED_START)
                ? ENCRYPTED.matcher(text).results().map(MatchResult::group).toList()
                : List.of();
    }

    /** Returns whether a content may have an encrypted value, without decoding it. A result of false is certain. */
    public static boolean mayHaveEncrypted(Bytes content) {
        return mayContain(content, ENCRYPTED_START);
    }

    /** Returns whether a content may have a mark, without decoding it. A result of false is certain. */
    public static boolean mayHaveMark(Bytes content) {
        return mayContain(content, MARK);
    }

    /** The first character of the word must not occur in it again. */
    private static boolean mayContain(Bytes content, String word) {
        int matched = 0;
        for (byte each : content.unsafeArray()) {
            // UTF-16 and UTF-32 pad these characters with zero bytes.
            if (each == 0) continue;
            if (each != word.charAt(matched)) matched = 0;
            if (each == word.charAt(matched) && ++matched == word.length()) return true;
        }
        return false;
    }

    /** Returns whether the whole content is one encrypted value. Such a file has no keys, whatever its name. */
    public static boolean isEncryptedFile(String text) {
        return text.startsWith(ENCRYPTED_START)
                && ENCRYPTED.matcher(text.stripTrailing()).matches();
    }

    /** Returns whether the bytes are one encrypted value and nothing else. Only then may the plaintext be binary. */
    public static boolean isOneEncryptedValue(Bytes content) {
        return content.startsWith(Bytes.utf8(ENCRYPTED_START))
                && ENCRYPTED.matcher(content.toUtf8()).matches();
    }
}
