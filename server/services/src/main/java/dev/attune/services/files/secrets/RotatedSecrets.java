package dev.attune.services.files.secrets;

import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.KeyOutline;
import dev.attune.config.edit.NamedValue;
import dev.attune.config.format.Document;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The secrets of a file that have replaced another value since an earlier release. Nothing is decrypted.
 *
 * @param kept the earlier release with the current values of these secrets. It has the whole current content if they cannot be placed
 */
public record RotatedSecrets(List<String> names, StoredRelease kept) {
    public static RotatedSecrets between(Coordinate file, StoredRelease earlier, StoredRelease current) {
        return between(file, earlier, current, name -> true);
    }

    /** Compares only the secrets with the selected names. */
    public static RotatedSecrets between(
            Coordinate file, StoredRelease earlier, StoredRelease current, Predicate<String> selected) {
        Map<String, String> then = nameSecrets(file, earlier);
        Map<String, String> now = nameSecrets(file, current);
        // A secret that has only moved, as in a list, is in both releases.
        Map<String, List<String>> gone = groupByName(then, now.keySet());
        Map<String, List<String>> fresh = groupByName(now, then.keySet());
        fresh.keySet().removeIf(selected.negate());
        if (fresh.isEmpty()) return new RotatedSecrets(List.of(), earlier);
        Predicate<String> existed = selectNames(file, earlier);
        Map<String, String> replacements = new HashMap<>();
        List<String> names = new ArrayList<>();
        Set<String> unpaired = new HashSet<>();
        fresh.forEach((name, secrets) -> {
            List<String> old = gone.getOrDefault(name, List.of());
            if (old.isEmpty() && (then.containsValue(name) || !existed.test(name))) return;
            names.add(name);
            if (old.size() != secrets.size()) unpaired.add(name);
            else for (int i = 0; i < old.size(); i++) replacements.put(old.get(i), secrets.get(i));
        });
        UnaryOperator<Bytes> rotate =
                text -> Secrets.rewrite(text, each -> replacements.getOrDefault(each.group(), each.group()));
        Map<String, String> bindings = new LinkedHashMap<>(earlier.bindings());
        bindings.replaceAll((name, value) -> unpaired.remove(name)
                ? current.bindings().getOrDefault(name, value)
                : rotate.apply(Bytes.utf8(value)).toUtf8());
        Optional<Bytes> content = unpaired.isEmpty()
                ? Optional.of(earlier.release().text())
                : copyKeys(file.file(), unpaired, current, earlier);
        return new RotatedSecrets(
                names,
                content.map(text -> earlier.withText(rotate.apply(text)).withBindings(bindings))
                        .orElse(current));
    }

    /** Returns a release with some values of another one, or that other release if they cannot be placed. */
    public static StoredRelease copyValues(Coordinate file, Set<String> names, StoredRelease from, StoredRelease to) {
        Set<String> keys = new HashSet<>(names);
        Map<String, String> bindings = new LinkedHashMap<>(to.bindings());
        bindings.replaceAll((name, value) -> keys.remove(name) ? from.bindings().getOrDefault(name, value) : value);
        keys.removeAll(from.bindings().keySet());
        return (keys.isEmpty() ? Optional.of(to.release().text()) : copyKeys(file.file(), keys, from, to))
                .map(text -> to.withText(text).withBindings(bindings))
                .orElse(from);
    }

    private static Map<String, String> nameSecrets(Coordinate file, StoredRelease release) {
        Map<String, String> names = SecretTransfer.nameSecrets(
                file, release.formatOf(file.file()), release.release().text());
        release.bindings()
                .forEach((name, value) -> Secrets.tokens(value).forEach(secret -> names.putIfAbsent(secret, name)));
        return names;
    }

    private static Map<String, List<String>> groupByName(Map<String, String> names, Set<String> except) {
        Map<String, List<String>> secrets = new TreeMap<>();
        names.forEach((secret, name) -> {
            if (!except.contains(secret))
                secrets.computeIfAbsent(name, absent -> new ArrayList<>()).add(secret);
        });
        return secrets;
    }

    /** Selects the names that have a value in a release, encrypted or not. */
    private static Predicate<String> selectNames(Coordinate file, StoredRelease release) {
        Bytes content = release.release().text();
        return ProfileKeys.read(file.file(), release.formatOf(file.file()), content, NodeLimits.parsing())
                .<Predicate<String>>map(keys -> keys::containsKey)
                .orElseGet(() -> TextFile.shown(content)::contains)
                .or(release.bindings()::containsKey)
                .or(file.file()::equals);
    }

    /** Copies whole values, as for a password that used to be in plaintext. Empty if a name is no key that can be set. */
    private static Optional<Bytes> copyKeys(String file, Set<String> names, StoredRelease from, StoredRelease to) {
        try {
            Document source = from.parse(file, NodeLimits.parsing());
            Document target = to.parse(file, NodeLimits.parsing());
            if (source.keys() == null && target.keys() == null) return copyLines(names, source, target);
            if (source.keys() == null
                    || target.keys() == null
                    || !KeyEdits.isAffordable(names.size(), target.bytes().size())) return Optional.empty();
            Set<String> missing = new HashSet<>(names);
            for (KeyOutline.Entry each : KeyOutline.of(source))
                if (missing.remove(each.profile().isEmpty() ? each.key() : each.profile() + ":" + each.key()))
                    target = KeyEdits.apply(
                            target, new KeyEdit(each.key(), each.literal(), each.type(), each.profile()));
            return missing.isEmpty() ? Optional.of(target.bytes()) : Optional.empty();
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.OVERLOADED) throw e;
            return Optional.empty();
        }
    }

    private static Optional<Bytes> copyLines(Set<String> names, Document source, Document target) {
        Map<String, String> values = new HashMap<>();
        for (NamedValue each : NamedValue.list(source))
            if (names.contains(each.key()) && values.put(each.key(), each.value()) != null) return Optional.empty();
        List<String> places = NamedValue.list(target).stream()
                .map(NamedValue::key)
                .filter(names::contains)
                .toList();
        return values.size() == names.size() && places.size() == names.size() && places.containsAll(names)
                ? Optional.of(NamedValue.replace(
                        target,
                        Set.copyOf(NamedValue.list(target)),
                        each -> values.getOrDefault(each.key(), each.value())))
                : Optional.empty();
    }
}
