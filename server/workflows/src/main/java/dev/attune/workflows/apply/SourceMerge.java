package dev.attune.workflows.apply;

import dev.attune.config.edit.SecretComparison;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.layers.KeySet;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Digests;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.secrets.Secrets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compares a file three ways: what its source has, what it had in its {@link SourceBase}, and what is current. A key that was edited in Attune
 * keeps its value until the source changes that key. A list, a flag and a file without keys are one key each, but a secret in them counts alone.
 * All contents have declared values and encrypted secrets. Not thread-safe.
 */
final class SourceMerge {
    // The name under which the whole text counts as a value. No key is expected to have it.
    private static final String TEXT = "\n";

    private final SecretMatcher secrets;
    private final Document source;
    private final Map<String, String> wanted;
    // The values of the base that the source has changed, by their names.
    private final Map<String, Known> changed = new TreeMap<>();
    private final Set<String> edited = new LinkedHashSet<>();
    private final Set<String> uncompared = new TreeSet<>();
    private final Map<String, Known> postponed = new TreeMap<>();
    private final Set<String> kept = new LinkedHashSet<>();
    private KeySet overwritten = KeySet.NONE;

    /**
     * A value of the base.
     *
     * @param digest null if it was lost with its encryption key
     * @param secret the value if it has secrets; otherwise empty
     * @param author who supplied those secrets; null if unknown
     */
    private record Known(
            @Nullable String digest,
            String secret,
            @Nullable String author) {
        static Known of(@Nullable String value, @Nullable String author) {
            return new Known(toDigest(value), value != null && hasSecret(value) ? value : "", author);
        }
    }

    SourceMerge(SecretMatcher secrets, Document source) {
        this.secrets = secrets;
        this.source = source;
        this.wanted = listValues(source);
    }

    /** Returns the values of a content by their names, with one for its whole text. */
    static Map<String, String> listValues(Document content) {
        Map<String, String> values = SecretComparison.listValues(content);
        boolean binary = content.format() == Format.BINARY && !SecretSyntax.isOneEncryptedValue(content.bytes());
        values.put(
                TEXT,
                Digests.sha256(binary ? content.bytes() : Bytes.utf8(Secrets.mask(TextFile.shown(content.bytes())))));
        return values;
    }

    private static String toDigest(@Nullable String value) {
        return value == null ? "-" : Digests.sha256(Bytes.utf8(Secrets.identify(value)));
    }

    private static boolean hasSecret(String value) {
        return !Secrets.tokens(value).isEmpty();
    }

    private boolean isSupplied(String value) {
        return hasSecret(value) && secrets.isSupplied(value) && !SecretSyntax.hasUnset(value);
    }

    /** Finds what each side has changed since the base, which consists of the values of a release and the recorded ones. */
    void compare(Map<String, String> released, Map<String, ManagedFile.Value> recorded, Document current) {
        Map<String, String> present = listValues(current);
        Set<String> names = new LinkedHashSet<>(present.keySet());
        List.of(wanted, released, recorded).forEach(each -> names.addAll(each.keySet()));
        for (String name : names) {
            String now = present.get(name);
            String next = wanted.get(name);
            ManagedFile.Value record = recorded.get(name);
            if (record == null && Objects.equals(now, next) && Objects.equals(now, released.get(name))) continue;
            Known base = record == null ? Known.of(released.get(name), null) : decode(record);
            if (!toDigest(now).equals(base.digest) && !(now != null && SecretSyntax.hasUnset(now))) edited.add(name);
            if (next != null && isSupplied(next)) compareSecret(name, base, next);
            // A source that only names a secret has been given the current one.
            else if (base.digest != null
                    && !toDigest(next).equals(base.digest)
                    && !(next != null && !base.secret.isEmpty() && hasSecret(next) && next.equals(now)))
                changed.put(name, base);
        }
        uncompared.removeIf(name -> !edited.contains(name) || Objects.equals(wanted.get(name), present.get(name)));
    }

    private void compareSecret(String name, Known base, String next) {
        if (toDigest(next).equals(base.digest)) return;
        if (base.secret.isEmpty()) {
            if (!toDigest(secrets.revealSupplied(next)).equals(base.digest)) changed.put(name, base);
        } else if (!secrets.canCompare(base.secret, base.author)) uncompared.add(name);
        else if (!secrets.isEqual(base.secret, next)) changed.put(name, base);
    }

    private Known decode(ManagedFile.Value record) {
        return record.digest() == null
                ? Known.of(record.encrypted(), record.author())
                : new Known(secrets.decryptDigest(record.digest()).orElse(null), "", null);
    }

    /**
     * Returns the source's content with the edits that stay.
     *
     * @param mayStay removes the keys for which the source has to answer, such as those of a stopped edit
     * @param onlySecrets whether the source overwrites all other edits
     */
    Document merge(Document base, Document current, UnaryOperator<KeySet> mayStay, boolean onlySecrets) {
        KeySet different = KeySet.between(source, current);
        // An edit that stays must not hide from later checks that the source's file was emptied.
        boolean emptied = source.keys() != null
                && wanted.size() == 1
                && changed.keySet().stream().anyMatch(each -> !each.equals(TEXT));
        if (edited.isEmpty() || different.isEmpty() || emptied) return source;
        boolean keyed = !different.isWholeFile();
        KeySet edits = mayStay.apply(keyed ? different.intersect(toKeys(edited)) : different);
        KeySet staying = keyed
                ? edits.without(toKeys(changed.keySet()).withRelatives(current))
                : changed.isEmpty() && edited.contains(TEXT) ? edits : KeySet.NONE;
        if (onlySecrets) staying = KeySet.NONE;
        kept.addAll(staying.names());
        Document merged = combine(base, current, staying, different);
        Map<String, String> present = SecretComparison.listSecrets(current);
        Set<String> rotated = new LinkedHashSet<>();
        SecretComparison.listSecrets(merged).forEach((name, value) -> {
            if (edited.contains(name)
                    && !changed.containsKey(name)
                    && !value.equals(present.getOrDefault(name, value))
                    && edits.overlaps(toKeys(List.of(name)))) rotated.add(name);
        });
        if (!rotated.isEmpty()) {
            kept.addAll(keyed ? toKeys(rotated).names() : KeySet.WHOLE_FILE.names());
            merged = merged.withContent(new SecretComparison(current, merged).keepSecrets(rotated));
        }
        if (keyed || edited.contains(TEXT)) overwritten = edits.intersect(KeySet.between(merged, current));
        return merged;
    }

    /** Gives up all edits, because the source deletes the file. The source's content must be the current one. */
    void dropEdits() {
        if (!edited.isEmpty()) overwritten = source.keys() == null ? KeySet.WHOLE_FILE : toKeys(edited);
    }

    private Document combine(Document base, Document current, KeySet staying, KeySet different) {
        if (staying.isEmpty()) return source;
        // An unchanged source releases nothing, not even the removal of an edit's comment.
        if (changed.isEmpty() && staying.equals(different)) return current;
        return KeyMerge.combine(base, source, current, staying)
                .map(KeyMerge.Merged::content)
                .orElseThrow(
                        () -> new AttuneException(
                                ErrorCode.FAILED_PRECONDITION,
                                "The manual edit of " + staying
                                        + " does not fit into the source's file (expected: the same edit in the source, or attune apply --self-heal)"));
    }

    private static KeySet toKeys(Collection<String> names) {
        return KeySet.ofValues(names.stream().filter(each -> !each.equals(TEXT)).toList());
    }

    /** Notes the changes that a pin or a rollout takes out of a content. They still count as changes in the next run. */
    void postpone(Document content, Document rest) {
        Map<String, String> before = listValues(content);
        Map<String, String> after = listValues(rest);
        changed.forEach((name, base) -> {
            if (!Objects.equals(before.get(name), after.get(name))) postponed.put(name, base);
        });
    }

    /** Returns the keys whose edits stay. The name of a whole file is empty. */
    List<String> listKept() {
        return List.copyOf(kept);
    }

    /** Returns the keys whose edits the source replaces. */
    List<String> listOverwritten() {
        return overwritten.names();
    }

    /** Returns the secrets that stay because the caller cannot compare the source's value with its previous one. */
    List<String> listUncompared() {
        return new ArrayList<>(uncompared);
    }

    /** Returns whether the base must advance even if there is nothing to release. */
    boolean outdatesBase() {
        return changed.size() > postponed.size() || !uncompared.isEmpty();
    }

    /** Returns the values that make a release of this content the next base. */
    Map<String, ManagedFile.Value> planValues(Document content, String author) {
        Map<String, String> released = listValues(content);
        Set<String> names = new LinkedHashSet<>(wanted.keySet());
        names.addAll(released.keySet());
        Map<String, ManagedFile.Value> values = new TreeMap<>();
        for (String name : names) {
            String value = wanted.get(name);
            Known earlier = postponed.get(name);
            if (earlier != null) values.put(name, encode(Objects.requireNonNullElse(earlier.digest, "")));
            else if (value != null && isSupplied(value)) values.put(name, new ManagedFile.Value(value, null, author));
            else if (!Objects.equals(value, released.get(name))) values.put(name, encode(toDigest(value)));
        }
        return values;
    }

    private ManagedFile.Value encode(String digest) {
        return new ManagedFile.Value("", secrets.encryptDigest(digest), null);
    }
}
