package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The values of a content that a Spring Cloud Config server has encrypted. Attune cannot decrypt them, so they give way to a secret that has
 * been set under the same key. Both servers can thus serve one repository.
 *
 * @param content the content with the current secrets in place of such values
 * @param fingerprints one for each such value at its key
 * @param unset the keys that have no secret, and keep their value
 * @param changed the keys that have a secret, and whose value has an unknown fingerprint
 */
public record ForeignCiphers(Bytes content, List<String> fingerprints, List<String> unset, List<String> changed) {
    private static final String PREFIX = "{cipher}";
    private static final int FINGERPRINT_LENGTH = 16;

    /** Returns whether only another server can decrypt a value. */
    public static boolean isForeign(String value) {
        return value.startsWith(PREFIX) && !SecretMarks.isSecret(value);
    }

    /** Returns whether a content may have such a value. A result of false is certain. */
    public static boolean mayOccurIn(Bytes content) {
        return TextFile.shown(content).contains(PREFIX);
    }

    /** Returns the result for a content without such values. */
    public static ForeignCiphers none(Bytes content) {
        return new ForeignCiphers(content, List.of(), List.of(), List.of());
    }

    /**
     * Puts the current secrets into a source's content.
     *
     * @param current null for a new file
     * @param known the fingerprints of the source's previous content
     * @throws AttuneException {@code FAILED_PRECONDITION} if a secret would end up in another element of a list
     */
    public static ForeignCiphers replace(Document given, @Nullable Document current, Set<String> known) {
        Map<String, Map<String, String>> stored = current == null ? Map.of() : SecretComparison.groupByProfile(current);
        List<String> fingerprints = new ArrayList<>();
        List<String> unset = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        List<KeyEdit> edits = new ArrayList<>();
        SecretComparison.groupByProfile(given)
                .forEach((scope, keys) -> keys.forEach((key, value) -> {
                    if (!isForeign(value)) return;
                    String name = scope.isEmpty() ? key : key + " (profile " + scope + ")";
                    String fingerprint =
                            Digests.sha256(Bytes.utf8(name + "\n" + value)).substring(0, FINGERPRINT_LENGTH);
                    fingerprints.add(fingerprint);
                    Map<String, String> values = stored.getOrDefault(scope, Map.of());
                    String secret = values.getOrDefault(key, "");
                    if (!SecretMarks.isSecret(secret)) {
                        unset.add(name);
                        return;
                    }
                    edits.add(new KeyEdit(key, secret, LiteralType.STRING, scope));
                    KeyEdits.requireAffordable(edits.size(), given.bytes().size());
                    if (known.contains(fingerprint)) return;
                    NamedSecrets.requireSameElement(key, values, keys);
                    changed.add(name);
                }));
        Document result = given;
        for (KeyEdit each : edits) result = KeyEdits.apply(result, each, (alias, now) -> now.equals(each.value()));
        return new ForeignCiphers(result.bytes(), fingerprints, unset, changed);
    }
}
