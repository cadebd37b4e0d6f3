package dev.attune.services.write.effect;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyOutline;
import dev.attune.config.format.Document;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.layers.KeySet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** The keys in which two contents of a file differ, in any profile. */
public final class WrittenKeys {
    private record Name(String profile, String key) {}

    private final Document next;
    private final Map<Name, String> before;
    private final Map<Name, String> after;
    private final Set<Name> names = new LinkedHashSet<>();

    public WrittenKeys(Document current, Document next) {
        this.next = next;
        this.before = listValues(current);
        this.after = listValues(next);
        names.addAll(after.keySet());
        names.addAll(before.keySet());
        // The mark alone stands for the stored secret.
        names.removeIf(
                each -> Objects.equals(before.get(each), after.get(each)) || SecretSyntax.MARK.equals(after.get(each)));
    }

    /** Also counts the keys that an author has named, although they may have had their values already. */
    public WrittenKeys include(List<KeyEdit> named) {
        for (KeyEdit each : named) names.add(new Name(Objects.requireNonNullElse(each.profile(), ""), each.key()));
        return this;
    }

    /** Also counts the keys in which another version differs from the current content. */
    public void include(Document version) {
        Map<Name, String> values = listValues(version);
        for (Name each : values.keySet()) if (!Objects.equals(before.get(each), values.get(each))) names.add(each);
        for (Name each : before.keySet()) if (!values.containsKey(each)) names.add(each);
    }

    /** Returns the written keys to which another version gives another value, or none. */
    List<String> listDiffering(Document version) {
        return listDiffering(listValues(version), each -> true);
    }

    /** Returns the differing keys of a version that the same write has changed, except those for which its author chose a value. */
    List<String> listLeftOut(WrittenKeys version) {
        return listDiffering(version.after, each -> !version.names.contains(each));
    }

    /** Returns the differing keys of a canary rule that will follow the write, except in the keys that it overrides. */
    List<String> listOverridden(Document version, KeySet overridden) {
        return listDiffering(listValues(version), each -> overridden.contains(each.profile, each.key));
    }

    private List<String> listDiffering(Map<Name, String> values, Predicate<Name> counts) {
        return names.stream()
                .filter(counts)
                .filter(each -> !Objects.equals(values.get(each), after.get(each)))
                .map(Name::key)
                .distinct()
                .toList();
    }

    /** Returns whether there are written keys, and each gets one of these values, in any letter case. */
    public boolean setsOnly(Set<String> values) {
        return !names.isEmpty()
                && names.stream()
                        .allMatch(each ->
                                values.contains(after.getOrDefault(each, "").toLowerCase(Locale.ROOT)));
    }

    /** Returns whether there are written keys, and each meets a condition. */
    public boolean areAll(Predicate<String> condition) {
        return !names.isEmpty() && names.stream().map(Name::key).allMatch(condition);
    }

    /** Returns the edits that repeat the write in another version. */
    List<KeyEdit> toEdits() {
        List<KeyEdit> edits = new ArrayList<>();
        for (KeyOutline.Entry each : KeyOutline.of(next))
            if (names.contains(new Name(each.profile(), each.key())))
                edits.add(new KeyEdit(each.key(), each.literal(), each.type(), each.profile()));
        // Backwards, because removing a list element renumbers the later ones.
        int end = edits.size();
        for (Name each : names)
            if (!after.containsKey(each)) edits.add(end, new KeyEdit(each.key, null, null, each.profile));
        return edits;
    }

    private static Map<Name, String> listValues(Document content) {
        Map<Name, String> values = new LinkedHashMap<>();
        for (Part part : content.documents()) {
            String profile = part.scope();
            part.keys().forEach((key, value) -> {
                if (!Part.isCondition(key)) values.put(new Name(profile, key), value);
            });
        }
        return values;
    }
}
