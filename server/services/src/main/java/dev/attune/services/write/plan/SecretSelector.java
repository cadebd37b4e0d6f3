package dev.attune.services.write.plan;

import dev.attune.config.edit.ForeignCiphers;
import dev.attune.config.edit.NamedValue;
import dev.attune.config.edit.SecretCopies;
import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ReferenceBinder;
import dev.attune.services.files.secrets.SecretKeyIndex;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.edits.SecretOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Selects the unmarked values of a file's next content that must be encrypted. Secrecy belongs to a key in its application, whatever the
 * spelling, file, overlay or profile. A value that the file already has in plaintext stays as it is. Not thread-safe; blocks.
 */
final class SecretSelector {

    private final Secrets secrets;
    private final FileSnapshot snapshot;
    private final Coordinate file;
    private final List<StoredRelease> replaced;
    private final Document next;
    private final SecretOptions options;

    /**
     * @param replaced the releases whose instances get the content
     * @param next the content, in which the marked values are encrypted
     */
    SecretSelector(
            Secrets secrets,
            FileSnapshot snapshot,
            List<StoredRelease> replaced,
            Document next,
            SecretOptions options) {
        this.secrets = secrets;
        this.snapshot = snapshot;
        this.file = snapshot.file();
        this.replaced = replaced;
        this.next = next;
        this.options = options;
    }

    /** Returns the values, some of which may have placeholders. */
    Set<NamedValue> select() {
        Map<Coordinate, Set<String>> index =
                SecretKeyIndex.read(snapshot.view(), file.environment(), file.application());
        Set<String> fields = listSecretFields();
        if (index.isEmpty() && fields.isEmpty() && replaced.stream().noneMatch(SecretSelector::hasSecrets))
            return Set.of();
        List<NamedValue> before = new ArrayList<>();
        for (StoredRelease each : replaced) {
            Document content = snapshot.parse(each);
            before.addAll(NamedValue.list(content));
            fields.addAll(SecretKeyIndex.listFields(content));
        }
        List<NamedValue> after = NamedValue.list(next);
        List<NamedValue> changed = listChanged(before, after);
        Set<NamedValue> selected = new LinkedHashSet<>(findCopiesOfNewSecrets(before, after));
        // A placeholder may stand beside a secret in a list, unless it replaces one.
        Set<String> secretKeys = before.stream()
                .filter(NamedValue::isSecret)
                .map(NamedValue::key)
                .collect(Collectors.toSet());
        changed.removeIf(
                each -> each.isInList() && !SecretSyntax.isLiteral(each.value()) && !secretKeys.contains(each.key()));
        if (changed.isEmpty()) return selected;
        Predicate<String> secretElsewhere = selectIndexed(index, before);
        Predicate<NamedValue> renamed = selectRenamed(before, after);
        Predicate<NamedValue> copied = selectCopied(changed, before);
        for (NamedValue each : changed)
            if ((each.isPairValue()
                            ? secretKeys.contains(each.key()) && !SecretSyntax.isLiteral(each.value())
                            : fields.contains(each.field()) || secretElsewhere.test(each.field()))
                    || (SecretSyntax.isLiteral(each.value()) && (renamed.test(each) || copied.test(each))))
                selected.add(each);
        return selected;
    }

    private static boolean hasSecrets(StoredRelease release) {
        return SecretSyntax.mayHaveEncrypted(release.release().text());
    }

    /** Returns the keys that are secret in the content itself, or in a file that it imports. */
    private Set<String> listSecretFields() {
        Set<String> fields = SecretKeyIndex.listFields(next);
        for (Map<String, String> keys : ReferenceBinder.listImportedKeys(snapshot, next))
            keys.forEach((key, value) -> {
                NamedValue imported = new NamedValue(key, value);
                if (imported.isSecret()) fields.add(imported.field());
            });
        return fields;
    }

    /** Returns the plaintext values that are new under their keys. */
    private static List<NamedValue> listChanged(List<NamedValue> before, List<NamedValue> after) {
        Set<NamedValue> same = new HashSet<>(before);
        List<NamedValue> changed = after.stream()
                .filter(each -> !same.contains(each)
                        && !each.isSecret()
                        && !each.value().isEmpty())
                .filter(each -> !ForeignCiphers.isForeign(each.value()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (changed.isEmpty()) return changed;
        Set<NamedValue> respelled =
                before.stream().map(SecretSelector::normalize).collect(Collectors.toSet());
        changed.removeIf(each -> respelled.contains(normalize(each)));
        return changed;
    }

    private static NamedValue normalize(NamedValue value) {
        return new NamedValue(value.field(), value.value());
    }

    /** When a key becomes secret, another profile or spelling of the file can have the same value. */
    private List<NamedValue> findCopiesOfNewSecrets(List<NamedValue> before, List<NamedValue> after) {
        if (next.suppliedSecrets().isEmpty()) return List.of();
        Set<String> known = listFields(before, NamedValue::isSecret);
        Set<String> plain = listFields(after, each -> SecretSyntax.isLiteral(each.value()));
        Set<NamedValue> supplied = after.stream()
                .filter(each -> next.suppliedSecrets().contains(each.value()))
                .filter(each -> plain.contains(each.field()) && !known.contains(each.field()))
                .map(each -> new NamedValue(each.field(), secrets.reveal(file, each.value(), null)))
                .collect(Collectors.toSet());
        return after.stream()
                .filter(each -> SecretSyntax.isLiteral(each.value()) && supplied.contains(normalize(each)))
                .toList();
    }

    /** The index also has keys that a file has lost. They do not count against a value that is public in this file. */
    private Predicate<String> selectIndexed(Map<Coordinate, Set<String>> index, List<NamedValue> before) {
        Set<String> plain = listFields(before, each -> SecretSyntax.isLiteral(each.value()));
        Set<String> mixed = listFields(before, each -> each.isInList() && SecretSyntax.isLiteral(each.value()));
        mixed.retainAll(listFields(before, NamedValue::isSecret));
        Map<String, List<Coordinate>> holders = new HashMap<>();
        index.forEach((other, fields) -> fields.forEach(field ->
                holders.computeIfAbsent(field, none -> new ArrayList<>()).add(other)));
        Map<Coordinate, Set<String>> current = new HashMap<>();
        return field -> !mixed.contains(field)
                && holders.getOrDefault(field, List.of()).stream()
                        .anyMatch(other -> !plain.contains(field)
                                || current.computeIfAbsent(other, this::readCurrentFields)
                                        .contains(field));
    }

    private Set<String> readCurrentFields(Coordinate other) {
        FileSnapshot stored = snapshot.readOther(other);
        return stored.findRelease(stored.current())
                .map(release -> SecretKeyIndex.listFields(stored.parse(release)))
                .orElse(Set.of());
    }

    /**
     * Selects a new key that takes the place of a removed secret: it has the same last name, or the same value. For an author who may not read
     * the secret, a value of the same length counts as the same, which the ciphertext shows anyway.
     */
    private Predicate<NamedValue> selectRenamed(List<NamedValue> before, List<NamedValue> after) {
        Set<String> remaining = listFields(after, any -> true);
        List<NamedValue> removed = before.stream()
                .filter(each -> each.isSecret() && !remaining.contains(each.field()))
                .toList();
        if (removed.isEmpty()) return any -> false;
        Set<String> existing = listFields(before, any -> true);
        Set<String> names = removed.stream().map(NamedValue::lastName).collect(Collectors.toSet());
        Set<Object> values = removed.stream()
                .<Object>map(each -> options.readsSecrets() ? reveal(each) : SecretSyntax.measure(each.value()))
                .collect(Collectors.toSet());
        return each -> !existing.contains(each.field())
                && (names.contains(each.lastName())
                        || values.contains(each.value())
                        || values.contains(SecretSyntax.measure(each.value())));
    }

    /** Selects the values that equal a secret of the file. The release before counts too, because a key can be renamed in two writes. */
    private Predicate<NamedValue> selectCopied(List<NamedValue> changed, List<NamedValue> before) {
        if (!options.readsSecrets()) return any -> false;
        List<NamedValue> stored = new ArrayList<>(before);
        snapshot.findRelease(snapshot.current())
                .flatMap(current -> snapshot.findRelease(current.release().parent()))
                .filter(SecretSelector::hasSecrets)
                .ifPresent(earlier -> stored.addAll(NamedValue.list(snapshot.parse(earlier))));
        Set<Integer> sizes = changed.stream()
                .map(NamedValue::value)
                .filter(SecretCopies::isDistinctive)
                .map(SecretSyntax::measure)
                .collect(Collectors.toSet());
        Set<String> values = stored.stream()
                .filter(each -> each.isSecret() && sizes.contains(SecretSyntax.measure(each.value())))
                .map(this::reveal)
                .collect(Collectors.toCollection(HashSet::new));
        // Such a value is public already, as is a user name that equals its password.
        before.forEach(each -> values.remove(each.value()));
        return each -> SecretCopies.isDistinctive(each.value()) && values.contains(each.value());
    }

    /** A secret that this node cannot decrypt equals no value. */
    private String reveal(NamedValue secret) {
        return secrets.toComparable(file, secret.value(), any -> true);
    }

    private static Set<String> listFields(List<NamedValue> values, Predicate<NamedValue> selected) {
        return values.stream().filter(selected).map(NamedValue::field).collect(Collectors.toCollection(HashSet::new));
    }
}
