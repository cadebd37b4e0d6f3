package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.Part;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Merges two edits of the same content that change different keys. A list counts as one key. The changed keys of one side are set in the text
 * of the other side, provided that this loses nothing, such as an edited comment.
 */
public final class KeyMerge {
    private static final Pattern FROM_INDEX = Pattern.compile("\\[\\d+].*", Pattern.DOTALL);
    private static final Pattern SEPARATORS = Pattern.compile("[\\s,\"'=:]++");

    private record Name(String profile, String key) {
        boolean overlaps(Name other) {
            String own = FROM_INDEX.matcher(key).replaceFirst("");
            String others = FROM_INDEX.matcher(other.key).replaceFirst("");
            return profile.equals(other.profile) && (Splice.isWithin(own, others) || Splice.isWithin(others, own));
        }
    }

    private record Value(String literal, LiteralType type) {}

    /** One edited content, with the keys that it sets and removes. */
    private record Side(Document content, Map<Name, Value> set, List<Name> removed) {
        Stream<Name> names() {
            return Stream.concat(set.keySet().stream(), removed.stream());
        }

        boolean touches(Name name) {
            return names().anyMatch(name::overlaps);
        }
    }

    private KeyMerge() {}

    /** Returns the content with both edits, or empty if they overlap or cannot be merged exactly. */
    public static Optional<Bytes> merge(Document base, Document mine, Document theirs) {
        if (theirs.bytes().equals(base.bytes())) return Optional.of(mine.bytes());
        if (!areComparable(base, mine, theirs)) return Optional.empty();
        Map<Name, Value> original = listValues(base);
        Side one = compare(original, mine);
        Side other = compare(original, theirs);
        if (!isAffordable(one) && !isAffordable(other)) return Optional.empty();
        if (one.names().anyMatch(other::touches)) return Optional.empty();
        return copyEdits(base, one, theirs).or(() -> copyEdits(base, other, mine));
    }

    /**
     * Returns whether two edits change the same key, or cannot be compared by keys.
     *
     * @param named keys that count as changed in {@code mine} although they may keep their value
     */
    public static boolean overlaps(Document base, Document mine, List<KeyEdit> named, Document theirs) {
        if (!areComparable(base, mine, theirs)) return true;
        Map<Name, Value> original = listValues(base);
        Side one = compare(original, mine);
        Side other = compare(original, theirs);
        if (!isAffordable(one) && !isAffordable(other)) return true;
        return Stream.concat(
                        one.names(),
                        named.stream()
                                .map(each -> new Name(Objects.requireNonNullElse(each.profile(), ""), each.key())))
                .anyMatch(other::touches);
    }

    /**
     * Returns {@code target} with the changes from {@code base} to {@code next}, except in the keys that it has changed itself. Unlike
     * {@link #merge}, this may omit an edited comment. The result is empty if the keys cannot be set.
     */
    public static Optional<Bytes> carry(Document base, Document next, Document target) {
        if (next.bytes().equals(base.bytes())) return Optional.of(target.bytes());
        Optional<Bytes> exact = merge(base, next, target);
        if (exact.isPresent() || !areComparable(base, next, target)) return exact;
        Map<Name, Value> original = listValues(base);
        Side all = compare(original, next);
        if (!isAffordable(all)) return Optional.empty();
        Side own = compare(original, target);
        all.set.keySet().removeIf(own::touches);
        Side free = new Side(
                next,
                all.set,
                all.removed.stream().filter(each -> !own.touches(each)).toList());
        return tryEditing(() -> setKeys(free, target));
    }

    /** Returns whether two edits, each given by the contents before and after it, set and remove the same keys. */
    public static boolean isSameEdit(Document base, Document edited, Document otherBase, Document otherEdited) {
        if (!areComparable(base, edited, otherBase) || !areComparable(base, edited, otherEdited)) return false;
        Side one = compare(listValues(base), edited);
        Side other = compare(listValues(otherBase), otherEdited);
        return one.set.equals(other.set) && new LinkedHashSet<>(one.removed).equals(new LinkedHashSet<>(other.removed));
    }

    private static boolean areComparable(Document base, Document one, Document other) {
        return Stream.of(base, one, other).allMatch(each -> each.keys() != null && each.format() == base.format());
    }

    private static boolean isAffordable(Side side) {
        return KeyEdits.isAffordable(
                2 * (side.set.size() + side.removed.size()),
                side.content.bytes().size());
    }

    private static Optional<Bytes> copyEdits(Document base, Side side, Document target) {
        if (!isAffordable(side)) return Optional.empty();
        return tryEditing(
                () -> isEquivalent(replay(side, base), side.content) ? setKeys(side, target) : Optional.empty());
    }

    private static Optional<Bytes> setKeys(Side side, Document target) {
        Map<Name, Value> expected = listValues(target);
        side.removed.forEach(expected::remove);
        expected.putAll(side.set);
        Document merged = replay(side, target);
        return listValues(merged).equals(expected) ? Optional.of(merged.bytes()) : Optional.empty();
    }

    private static Optional<Bytes> tryEditing(Supplier<Optional<Bytes>> edit) {
        try {
            return edit.get();
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.OVERLOADED) throw e;
            return Optional.empty();
        }
    }

    private static Document replay(Side side, Document target) {
        Document result = target;
        for (Map.Entry<Name, Value> each : side.set.entrySet()) {
            Name name = each.getKey();
            result = KeyEdits.apply(
                    result, new KeyEdit(name.key, each.getValue().literal, each.getValue().type, name.profile));
        }
        // Backwards, because removing a list element renumbers the later ones.
        for (int i = side.removed.size() - 1; i >= 0; i--) {
            Name name = side.removed.get(i);
            result = KeyEdits.apply(result, new KeyEdit(name.key, null, null, name.profile));
        }
        return new TextCopier(side.content).copyComments(target, result);
    }

    /** Returns whether two contents differ only in layout, quotes and the order of keys. */
    private static boolean isEquivalent(Document one, Document other) {
        return listWords(one).equals(listWords(other))
                && listValues(one).equals(listValues(other))
                && (one.format() == Format.PROPERTIES || one.trees().equals(other.trees()));
    }

    private static List<String> listWords(Document content) {
        return SEPARATORS
                .splitAsStream(content.text())
                .filter(word -> !word.isEmpty())
                .sorted()
                .toList();
    }

    private static Side compare(Map<Name, Value> original, Document edited) {
        Map<Name, Value> set = listValues(edited);
        List<Name> removed = original.keySet().stream()
                .filter(name -> !set.containsKey(name))
                .toList();
        set.entrySet().removeIf(each -> each.getValue().equals(original.get(each.getKey())));
        return new Side(edited, set, removed);
    }

    private static Map<Name, Value> listValues(Document content) {
        Map<Name, Value> values = new LinkedHashMap<>();
        for (KeyOutline.Entry each : KeyOutline.of(content))
            if (!Part.isCondition(each.key()))
                values.put(new Name(each.profile(), each.key()), new Value(each.literal(), each.type()));
        return values;
    }
}
