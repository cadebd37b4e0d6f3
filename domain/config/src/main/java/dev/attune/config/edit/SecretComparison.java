package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the secrets of a content with another version of the same file. It decrypts nothing. */
public final class SecretComparison {
    private static final Pattern LONE_PLACEHOLDER = Pattern.compile("\\$\\{[^{}:]++}");
    private static final Pattern REST_OF_LINE = Pattern.compile("\\{sealed:[^\\r\\n]*+");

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

    /** Returns the encrypted values of a content by their keys and profiles. A file that is encrypted as a whole has its own name. */
    public static Map<String, String> listSecrets(Document content) {
        if (SecretSyntax.isOneEncryptedValue(content.bytes()))
            return Map.of(content.file(), content.bytes().toUtf8());
        if (content.keys() == null) return new SecretLines(content.text()).listSecrets();
        Map<String, String> named = new LinkedHashMap<>();
        groupByProfile(content)
                .forEach((scope, keys) -> keys.forEach((key, value) -> {
                    if (SecretMarks.isSecret(value)) named.put(toName(scope, key), value);
                }));
        return named;
    }

    /** Returns the values of a content, encrypted or not, by the names that {@link #listSecrets} uses. */
    public static Map<String, String> listValues(Document content) {
        Map<String, String> named = new LinkedHashMap<>();
        if (content.keys() == null) NamedValue.list(content).forEach(each -> named.put(each.key(), each.value()));
        else
            groupByProfile(content)
                    .forEach((scope, keys) -> keys.forEach((key, value) -> named.put(toName(scope, key), value)));
        named.putAll(listSecrets(content));
        return named;
    }

    private static String toName(String scope, String key) {
        return scope.isEmpty() ? key : key + " (profile " + scope + ")";
    }

    /**
     * Returns the other version with these secrets in place of its own. Fails if one would end up in another element of a list.
     *
     * @param names those that {@link #listSecrets} returns for both versions
     */
    public Bytes keepSecrets(Set<String> names) {
        Map<String, String> kept = listSecrets(secret);
        if (other.keys() == null) {
            Map<String, String> replacements = new LinkedHashMap<>();
            listSecrets(other).forEach((name, value) -> {
                if (names.contains(name)) replacements.put(value, kept.getOrDefault(name, value));
            });
            if (SecretSyntax.isOneEncryptedValue(other.bytes())) return secret.bytes();
            return Documents.read(other.bytes())
                    .encoded(REST_OF_LINE
                            .matcher(other.text())
                            .replaceAll(each ->
                                    Matcher.quoteReplacement(replacements.getOrDefault(each.group(), each.group()))));
        }
        KeyEdits.requireAffordable(names.size(), other.bytes().size());
        Map<String, Map<String, String>> stored = groupByProfile(secret);
        Document result = other;
        for (var profile : groupByProfile(other).entrySet())
            for (String key : profile.getValue().keySet()) {
                String scope = profile.getKey();
                String value = kept.get(toName(scope, key));
                if (value == null || !names.contains(toName(scope, key))) continue;
                NamedSecrets.requireSameElement(key, stored.getOrDefault(scope, Map.of()), profile.getValue());
                // An alias in YAML changes with its anchor.
                result = KeyEdits.apply(
                        result,
                        new KeyEdit(key, value, LiteralType.STRING, scope),
                        (alias, now) -> now.equals(kept.get(toName(scope, alias))));
            }
        return result.bytes();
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
