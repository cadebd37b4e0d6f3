package dev.attune.config.edit;

import dev.attune.config.format.SecretSyntax;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Encrypts the whole value of a secret key, except for what must stay as it is: its ciphertexts, and the names of its placeholders. Each text
 * between them gets a ciphertext of its own, as in <code>${DB_PASSWORD:{sealed:…}}</code>. Clients resolve placeholders after the decryption, so
 * they get the same value. Nothing is decrypted here, because a pasted ciphertext must keep its origin.
 */
public final class SecretValues {
    // The prefix of Spring Cloud Config belongs to its ciphertext. A mask and a truncated ciphertext stay too, so that
    // their write is refused.
    private static final String SECRET =
            "(?:\\{cipher}(?:\\{(?:key|secret|name|profiles):[^{}]*+})*+)?\\{sealed:[A-Za-z0-9._:~-]*+}?|"
                    + SecretSyntax.MASK;
    private static final Pattern KEPT = Pattern.compile(SECRET);
    private static final Pattern KEPT_WITH_PLACEHOLDERS = Pattern.compile(SECRET + "|[$\\\\]?\\$\\{[^${}:]*+:?|[{}]");
    private static final Pattern PUNCTUATION = Pattern.compile("[\\s\"';,]*+");
    // A whole placeholder, a reference to another file, a URL, or a template.
    private static final Pattern MEANT_AS_PLACEHOLDER =
            Pattern.compile("^[\"']?\\$\\{.*}[\"']?$|\\$\\{[\\w./@-]++#|://|^jdbc:|\\{\\{");

    private SecretValues() {}

    /**
     * Returns a value with a replacement for each text that is in plaintext.
     *
     * @param hasKeys whether the value's file has keys. Any other file has no placeholders, and its values include their quotes
     */
    static String encrypt(String value, boolean hasKeys, UnaryOperator<String> encrypt) {
        StringBuilder result = new StringBuilder();
        Matcher kept = (hasKeys && hasPlaceholder(value) ? KEPT_WITH_PLACEHOLDERS : KEPT).matcher(value);
        for (int position = 0; position < value.length(); ) {
            boolean found = kept.find();
            String text = value.substring(position, found ? kept.start() : value.length());
            boolean stays = hasKeys ? text.isEmpty() : PUNCTUATION.matcher(text).matches();
            result.append(stays ? text : encrypt.apply(text)).append(found ? kept.group() : "");
            position = found ? kept.end() : value.length();
        }
        return result.toString();
    }

    /** Returns whether a value has plaintext beside a ciphertext. */
    static boolean isPartlyEncrypted(String value, boolean hasKeys) {
        return value.contains(SecretSyntax.ENCRYPTED_START)
                && !value.contains(SecretSyntax.MARK)
                && !encrypt(value, hasKeys, text -> "").equals(value);
    }

    /** Returns whether a value has placeholders, and also text or a default. */
    public static boolean hasText(String value) {
        return hasPlaceholder(value) && !encrypt(value, true, text -> "").equals(value);
    }

    static boolean hasPlaceholder(String value) {
        int start = value.indexOf("${");
        return start >= 0 && value.indexOf('}', start) > 0;
    }

    /**
     * Returns whether the new value of a secret key has placeholders, and is not a password that only looks so.
     *
     * @param replaced the value that the key has now, or an empty string
     */
    public static boolean meansPlaceholders(String value, String replaced) {
        return !value.isEmpty()
                && !SecretSyntax.isLiteral(value)
                && (hasPlaceholder(replaced)
                        || MEANT_AS_PLACEHOLDER.matcher(value).find());
    }
}
