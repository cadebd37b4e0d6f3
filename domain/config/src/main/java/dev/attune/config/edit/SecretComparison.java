package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Compares the secrets of a content with another version of the same file. It decrypts nothing. */
public final class SecretComparison {
    private static final Pattern LONE_PLACEHOLDER = Pattern.compile("\\$\\{[^{}:]++}");

    private final Document secret;
    private final Document other;

    /** @param secret the version whose secrets are looked for in the other one */
    public SecretComparison(Document secret, Document other) {
        this.secret = secret;
        this.other = other;
    }

    /** Returns the names of the secrets that the other version has in plaintext. A file that is encrypted as a whole has its own name. */
    public List<String> findPlaintext() {
        if (SecretSyntax.isEncryptedFile(secret.text()))
            return isSecretAsAWhole(other) ? List.of() : List.of(secret.file());
        if (!haveKeys()) return new SecretLines(secret.text()).findPlaintext(new SecretLines(other.text()));
        return findKeys(SecretComparison::isPlaintext);
    }

    /** Returns whether a value is only a placeholder without a default. */
    public static boolean isPlaceholder(String value) {
        return LONE_PLACEHOLDER.matcher(value).matches();
    }

    /** Returns whether a value could be a password that anybody can read. */
    public static boolean isPlaintext(String value) {
        return !value.isEmpty()
                && !ForeignCiphers.isForeign(value)
                && !SecretMarks.isSecret(value)
                && !isPlaceholder(value);
    }

    /** Returns the names of the secrets that the other version does not have at all. */
    public List<String> findMissing() {
        if (isSecretAsAWhole(secret) || isSecretAsAWhole(other)) return List.of();
        if (!haveKeys()) return new SecretLines(secret.text()).findMissing(new SecretLines(other.text()));
        Set<String> values = new TreeSet<>(other.values());
        Map<String, Map<String, String>> profiles = groupByProfile(other);
        List<String> missing = new ArrayList<>();
        groupByProfile(secret)
                .forEach((profile, keys) -> keys.forEach((key, value) -> {
                    // A ciphertext under another key has only moved.
                    if (SecretMarks.isSecret(value)
                            && !values.contains(value)
                            && !profiles.getOrDefault(profile, Map.of()).containsKey(key)) missing.add(key);
                }));
        return missing;
    }

    private List<String> findKeys(Predicate<String> matchesOtherValue) {
        Map<String, Map<String, String>> profiles = groupByProfile(other);
        List<String> found = new ArrayList<>();
        groupByProfile(secret)
                .forEach((profile, keys) -> keys.forEach((key, value) -> {
                    String otherValue = profiles.getOrDefault(profile, Map.of()).get(key);
                    if (SecretMarks.isSecret(value) && otherValue != null && matchesOtherValue.test(otherValue))
                        found.add(key);
                }));
        return found;
    }

    private boolean haveKeys() {
        return secret.keys() != null && other.keys() != null;
    }

    private static boolean isSecretAsAWhole(Document content) {
        return SecretSyntax.isEncryptedFile(content.text()) || content.text().startsWith(SecretSyntax.MARK);
    }

    /** Returns the keys of a content by the scope of their documents. */
    static Map<String, Map<String, String>> groupByProfile(Document content) {
        Map<String, Map<String, String>> profiles = new LinkedHashMap<>();
        for (Part part : content.documents())
            profiles.computeIfAbsent(part.scope(), absent -> new LinkedHashMap<>())
                    .putAll(part.keys());
        return profiles;
    }
}
