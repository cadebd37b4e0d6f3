package dev.attune.config.promotion;

import dev.attune.config.edit.DocumentStructure;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.KeyOutline;
import dev.attune.config.edit.LiteralType;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.edit.TextCopier;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.layers.KeyMerge;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.KeyPath;
import dev.attune.model.config.MergedKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two files key by key in each profile, and edits the target so that selected keys equal the source. A list or a
 * flag is copied as one unit, with its comments, unless a value of the target has to stay in it.
 */
public final class KeyPromotion {
    private static final Pattern INDEX = Pattern.compile("\\[[0-9]+]");

    private final Document source;
    private final @Nullable Document target;
    private final Map<String, KeyOutline.Entry> sourceKeys;
    private final Map<String, KeyOutline.Entry> targetKeys;
    private final DocumentStructure sourceStructure;
    private final DocumentStructure targetStructure;
    private final NavigableSet<String> sourceIds;
    private final NavigableSet<String> targetIds;
    private final Set<Unit> sourceUnits = new LinkedHashSet<>();

    /** An outermost list, a flag or a shared rule of flags. */
    private record Unit(String profile, List<String> path) {}

    /** @param target null if the file does not exist there */
    public KeyPromotion(Document source, @Nullable Document target) {
        this.source = source;
        this.target = target;
        sourceStructure = new DocumentStructure(source);
        targetStructure = target == null ? sourceStructure : new DocumentStructure(target);
        sourceKeys = index(source, sourceStructure);
        targetKeys = target == null ? Map.of() : index(target, targetStructure);
        sourceIds = new TreeSet<>(sourceKeys.keySet());
        targetIds = new TreeSet<>(targetKeys.keySet());
        for (KeyOutline.Entry each : sourceKeys.values()) findUnit(each, true).ifPresent(sourceUnits::add);
    }

    /** Returns the keys by {@link #identify id}. Of the documents of one profile, later ones override earlier ones. */
    private Map<String, KeyOutline.Entry> index(Document file, DocumentStructure structure) {
        Map<String, MergedKeys> merged = new LinkedHashMap<>();
        for (int i = file.documents().size() - 1; i >= 0; i--) {
            Part part = file.documents().get(i);
            merged.computeIfAbsent(part.scope(), scope -> new MergedKeys()).add(part.keys());
        }
        Map<String, KeyOutline.Entry> keys = new LinkedHashMap<>();
        for (KeyOutline.Entry each : KeyOutline.of(file))
            if (!Part.isCondition(each.key())
                    && Objects.requireNonNull(merged.get(each.profile())).keys().containsKey(each.key()))
                keys.put(identify(each.profile(), each.key()), each);
        for (KeyOutline.Entry each : structure.emptyMaps())
            keys.putIfAbsent(identify(each.profile(), each.key()), each);
        return keys;
    }

    /** Returns one name for a key in a profile. In XML, a single element is the first of a list. */
    private String identify(String profile, String key) {
        return profile + "\n" + (source.format() == Format.XML ? key.replace("[0]", "") : key);
    }

    /** Returns the differences in the order of the source. {@code compare} gets a source value and a target value. */
    public List<KeyDifference> findDifferences(BiFunction<String, String, DifferenceKind> compare) {
        List<KeyDifference> differences = new ArrayList<>();
        sourceKeys.forEach((id, from) -> {
            KeyOutline.Entry to = targetKeys.get(id);
            if (to == null && from.type() == LiteralType.MAP && hasWithin(targetIds, id)) return;
            DifferenceKind kind = to == null ? DifferenceKind.SOURCE_ONLY : compare.apply(from.value(), to.value());
            if (to != null
                    && kind == DifferenceKind.EQUAL
                    && !hasSameType(from, to, targetStructure)
                    && !SecretMarks.isSecret(to.value())) kind = DifferenceKind.DIFFERENT;
            if (kind != DifferenceKind.EQUAL) differences.add(new KeyDifference(kind, from, to));
        });
        targetKeys.forEach((id, to) -> {
            if (!sourceKeys.containsKey(id) && !(to.value().isEmpty() && hasWithin(sourceIds, id)))
                differences.add(new KeyDifference(DifferenceKind.TARGET_ONLY, null, to));
        });
        return differences;
    }

    private boolean hasSameType(KeyOutline.Entry from, KeyOutline.Entry other, DocumentStructure structure) {
        return from.type() == other.type()
                && sourceStructure
                        .findShape(from)
                        .tags()
                        .equals(structure.findShape(other).tags());
    }

    private Optional<Unit> findUnit(KeyOutline.Entry entry, boolean inSource) {
        if (source.format() == Format.XML) return Optional.empty();
        List<String> path = source.format() == Format.PROPERTIES
                ? KeyPath.names(entry.key())
                : (inSource ? sourceStructure : targetStructure)
                        .findShape(entry)
                        .path();
        if (source.file().equals(FlagFileValidator.FILE)
                && path.size() > 2
                && List.of("flags", "$evaluators").contains(path.get(0))
                && (path.get(0).equals("$evaluators") || isFlag(entry.profile(), path.subList(0, 2))))
            return Optional.of(new Unit(entry.profile(), path.subList(0, 2)));
        for (int size = 0; size < path.size(); size++)
            if (INDEX.matcher(path.get(size)).matches()
                    && hasWithin(
                            inSource ? sourceIds : targetIds,
                            identify(entry.profile(), KeyPath.join(path.subList(0, size)) + "[0]")))
                return Optional.of(new Unit(entry.profile(), path.subList(0, size)));
        return entry.type() == LiteralType.LIST ? Optional.of(new Unit(entry.profile(), path)) : Optional.empty();
    }

    private boolean isFlag(String profile, List<String> path) {
        return hasWithin(sourceIds, identify(profile, KeyPath.join(path) + ".variants"));
    }

    /** Returns the path of the list, flag or shared rule that has a key in the source; empty for none. */
    public List<String> findSourceUnit(KeyDifference difference) {
        return Optional.ofNullable(difference.source())
                .flatMap(entry -> findUnit(entry, true))
                .map(Unit::path)
                .orElse(List.of());
    }

    /** Returns whether a key of the target is in a list or a flag that the source has too. */
    public boolean isInSharedUnit(KeyDifference difference) {
        return Optional.ofNullable(difference.target())
                .flatMap(entry -> findUnit(entry, false))
                .filter(sourceUnits::contains)
                .isPresent();
    }

    /** Returns whether a key is in a surplus element of a list that both files have. */
    public boolean isInSurplusElement(KeyDifference difference) {
        if (source.format() == Format.XML) return false;
        String id = identify(difference.profile(), difference.key());
        for (int at = id.indexOf('['); at >= 0; at = id.indexOf('[', at + 1))
            if (hasWithin(targetIds, id.substring(0, at) + "[0]")
                    && hasWithin(sourceIds, id.substring(0, at))
                    && !hasWithin(sourceIds, id.substring(0, id.indexOf(']', at) + 1))) return true;
        return false;
    }

    static boolean hasWithin(NavigableSet<String> ids, String id) {
        return ids.contains(id)
                || Stream.of(".", "[", "@")
                        .anyMatch(separator -> Objects.requireNonNullElse(ids.ceiling(id + separator), "")
                                .startsWith(id + separator));
    }

    /**
     * Returns the target with these differences resolved and all other keys unchanged. A new file is the source without
     * the other keys. Encrypted values are copied as they are, and a value that replaces a secret gets a mark.
     *
     * @throws AttuneException {@code FAILED_PRECONDITION} with a key that cannot be promoted alone
     */
    public Document apply(List<KeyDifference> selected) {
        NavigableSet<String> changed = new TreeSet<>();
        for (KeyDifference each : selected) changed.add(identify(each.profile(), each.key()));
        new ElementMatcher(sourceKeys, targetKeys, changed, source.format() == Format.XML, source.limits())
                .requireSameElements();
        Map<String, String> wanted = new LinkedHashMap<>();
        targetKeys.forEach((id, entry) -> wanted.put(id, entry.value()));
        Set<String> copied = new TreeSet<>();
        TextCopier copier = new TextCopier(source);
        Document start = target == null ? source : copyUnits(copier, target, changed, copied);
        List<KeyEdit> edits = new ArrayList<>();
        List<KeyEdit> additions = new ArrayList<>();
        for (KeyDifference each : selected) {
            String id = identify(each.profile(), each.key());
            KeyOutline.Entry from = each.source();
            KeyOutline.Entry to = each.target();
            if (from == null) {
                wanted.remove(id);
                continue;
            }
            boolean mark = needsMark(each);
            String value = mark ? SecretSyntax.MARK + from.value() : from.value();
            wanted.put(id, value);
            if (copied.contains(id)) continue;
            (to == null ? additions : edits)
                    .add(new KeyEdit(
                            each.key(),
                            mark ? value : from.literal(),
                            mark ? LiteralType.STRING : from.type(),
                            each.profile(),
                            sourceStructure.findShape(from).path()));
        }
        Map<String, KeyOutline.Entry> present = new LinkedHashMap<>(target == null ? sourceKeys : targetKeys);
        present.keySet().removeAll(copied);
        edits.addAll(listRemovals(present, new TreeSet<>(wanted.keySet())));
        if (target != null) edits.addAll(additions);
        else if (edits.isEmpty() && equalsSource(wanted, changed)) return source;
        try {
            KeyEdits.requireAffordable(
                    edits.size(), Math.max(start.bytes().size(), source.bytes().size()));
            Document result = applyEdits(start, edits, wanted);
            if (target != null && !targetIds.containsAll(changed)) result = copier.copyComments(target, result);
            DocumentStructure structure = new DocumentStructure(result);
            Map<String, KeyOutline.Entry> actual = index(result, structure);
            verify(actual, wanted);
            for (String id : changed) verifyShape(id, actual.get(id), structure);
            return result;
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.OVERLOADED) throw e;
            // If no value of the target has to stay, the source itself is a correct result.
            if (equalsSource(wanted, changed)) return source;
            throw e;
        }
    }

    /** Works like {@link #apply}, which appends a new key to its map, but gives that key its position in the source if its lines fit there. */
    public Document applyInOrder(List<KeyDifference> selected) {
        Document appended = apply(selected);
        if (target == null || listMisplaced(selected, appended).isEmpty()) return appended;
        Set<String> added = listAdded(selected);
        NavigableSet<String> others = new TreeSet<>(sourceIds);
        others.removeAll(added);
        try {
            Document base = applyEdits(source, listRemovals(sourceKeys, others), Map.of());
            Document edited = apply(selected.stream()
                    .filter(each -> !added.contains(identify(each.profile(), each.key())))
                    .toList());
            return KeyMerge.insert(base, edited, source)
                    .map(merged -> new TextCopier(source).copyComments(edited, merged))
                    .filter(merged -> describeValues(merged).equals(describeValues(appended)))
                    .orElse(appended);
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.OVERLOADED) throw e;
            return appended;
        }
    }

    private Map<String, List<Object>> describeValues(Document content) {
        DocumentStructure structure = new DocumentStructure(content);
        Map<String, List<Object>> values = new LinkedHashMap<>();
        index(content, structure)
                .forEach((id, entry) ->
                        values.put(id, List.of(entry.value(), entry.type(), structure.findShape(entry))));
        return values;
    }

    /** Returns the new keys of a result that are behind a key which follows them in the source. */
    public List<String> listMisplaced(List<KeyDifference> selected, Document result) {
        Set<String> added = listAdded(selected);
        if (target == null || added.isEmpty()) return List.of();
        return new KeyOrder(sourceKeys, sourceStructure)
                .listMisplaced(
                        added, index(result, new DocumentStructure(result)).keySet());
    }

    /** Returns the keys with a wildcard that both files have, but at different positions. */
    public List<String> listMovedWildcards() {
        return new KeyOrder(sourceKeys, sourceStructure).listMovedWildcards(targetKeys.keySet());
    }

    /** Returns the ids of the new keys, except those in a list or a flag that the target has, which is copied in its order. */
    private Set<String> listAdded(List<KeyDifference> selected) {
        Set<String> added = new LinkedHashSet<>();
        for (KeyDifference each : selected) {
            KeyOutline.Entry from = each.source();
            if (from == null || each.target() != null) continue;
            boolean inExistingUnit = findUnit(from, true)
                    .filter(unit -> hasWithin(targetIds, identify(unit.profile, KeyPath.join(unit.path))))
                    .isPresent();
            if (!inExistingUnit) added.add(identify(each.profile(), each.key()));
        }
        return added;
    }

    private static boolean needsMark(KeyDifference difference) {
        KeyOutline.Entry from = difference.source();
        KeyOutline.Entry to = difference.target();
        return from != null && to != null && SecretMarks.isSecret(to.value()) && !SecretMarks.isSecret(from.value());
    }

    /** Copies the text of each unit whose differences are all selected, and adds the ids of its keys to {@code copied}. */
    private Document copyUnits(TextCopier copier, Document start, Set<String> changed, Set<String> copied) {
        Map<Unit, Set<String>> units = new LinkedHashMap<>();
        Set<Unit> partial = new LinkedHashSet<>();
        for (KeyDifference each :
                findDifferences((from, to) -> from.equals(to) ? DifferenceKind.EQUAL : DifferenceKind.DIFFERENT)) {
            KeyOutline.Entry from = each.source();
            Unit unit = findUnit(from != null ? from : Objects.requireNonNull(each.target()), from != null)
                    .orElse(null);
            if (unit == null || !sourceUnits.contains(unit)) continue;
            if (changed.contains(identify(each.profile(), each.key())) && !needsMark(each))
                units.putIfAbsent(unit, new LinkedHashSet<>());
            else partial.add(unit);
        }
        units.keySet().removeAll(partial);
        if (!KeyEdits.isAffordable(2 * units.size(), start.bytes().size())) return start;
        for (KeyOutline.Entry each : sourceKeys.values())
            findUnit(each, true).map(units::get).ifPresent(keys -> keys.add(each.key()));
        for (KeyOutline.Entry each : targetKeys.values())
            findUnit(each, false).map(units::get).ifPresent(keys -> keys.add(each.key()));
        Document result = start;
        for (Map.Entry<Unit, Set<String>> each : units.entrySet()) {
            Unit unit = each.getKey();
            // The target has a single value of that name.
            String name = KeyPath.join(unit.path);
            if (targetKeys.containsKey(identify(unit.profile, name))
                    && !each.getValue().contains(name)) continue;
            Optional<Document> next = copyFlagOrRule(result, unit.path);
            if (next.isEmpty()) next = copier.copy(result, unit.profile, unit.path, each.getValue());
            if (next.isEmpty()) continue;
            result = next.get();
            for (String key : each.getValue()) copied.add(identify(unit.profile, key));
        }
        return result;
    }

    private Optional<Document> copyFlagOrRule(Document into, List<String> path) {
        FlagFile from = FlagFile.of(source).orElse(null);
        if (from == null || path.size() != 2) return Optional.empty();
        return FlagFile.of(into)
                .map(file -> switch (path.getFirst()) {
                    case FlagFile.FLAGS -> file.copy(path.getLast(), from);
                    case FlagFile.SHARED_RULES -> file.copySharedRule(path.getLast(), from);
                    default -> null;
                })
                .map(FlagFile::document);
    }

    private boolean equalsSource(Map<String, String> wanted, Set<String> changed) {
        return wanted.size() == sourceKeys.size()
                && sourceKeys.entrySet().stream()
                        .allMatch(each -> each.getValue().value().equals(wanted.get(each.getKey()))
                                && (changed.contains(each.getKey())
                                        || hasSameType(
                                                each.getValue(),
                                                Objects.requireNonNull(targetKeys.get(each.getKey())),
                                                targetStructure)));
    }

    /** A promoted key has the tags of the source, and a new key also its nesting. */
    private void verifyShape(String id, KeyOutline.@Nullable Entry actual, DocumentStructure structure) {
        KeyOutline.Entry from = sourceKeys.get(id);
        if (from == null || actual == null) return;
        DocumentStructure.Shape wanted = sourceStructure.findShape(from);
        DocumentStructure.Shape found = structure.findShape(actual);
        if (targetKeys.containsKey(id) ? wanted.tags().equals(found.tags()) : wanted.equals(found)) return;
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "key: " + from.key()
                        + " would not have the tag or the nesting of the source (expected: edit the file)");
    }

    /** Removes from the end, so that indexes stay valid. An element without wanted keys is removed whole. */
    private List<KeyEdit> listRemovals(Map<String, KeyOutline.Entry> present, NavigableSet<String> wanted) {
        Set<KeyEdit> removals = new LinkedHashSet<>();
        present.forEach((id, entry) -> {
            if (wanted.contains(id)) return;
            String key = entry.key();
            int end = source.format() == Format.PROPERTIES ? key.length() : 1;
            while (end < key.length()
                    && !(isRemovableAt(key, end)
                            && !hasWithin(wanted, identify(entry.profile(), key.substring(0, end))))) end++;
            removals.add(new KeyEdit(key.substring(0, end), null, null, entry.profile()));
        });
        List<KeyEdit> reversed = new ArrayList<>(removals);
        Collections.reverse(reversed);
        return reversed;
    }

    /** Returns whether a list or an element ends here. Maps disappear with their last key. */
    private boolean isRemovableAt(String key, int end) {
        if (source.format() == Format.XML) return KeyPatterns.endsSegment(key, end);
        return key.charAt(end) == '[' || (key.charAt(end - 1) == ']' && KeyPatterns.endsSegment(key, end));
    }

    /** An edit may be possible only after a later one, as that of an anchor after that of its alias. */
    private Document applyEdits(Document start, List<KeyEdit> edits, Map<String, String> wanted) {
        Document result = start;
        List<KeyEdit> postponed = new ArrayList<>();
        for (KeyEdit edit : edits)
            try {
                result = applyEdit(result, edit, wanted);
            } catch (AttuneException e) {
                if (e.code() == ErrorCode.OVERLOADED) throw e;
                postponed.add(edit);
            }
        for (KeyEdit edit : postponed) result = applyEdit(result, edit, wanted);
        return result;
    }

    private Document applyEdit(Document file, KeyEdit edit, Map<String, String> wanted) {
        String profile = Objects.requireNonNull(edit.profile());
        // An alias that has followed its anchor stays an alias.
        KeyOutline.Entry old = targetKeys.get(identify(profile, edit.key()));
        String value = wanted.get(identify(profile, edit.key()));
        if (value != null
                && (old == null || !old.value().equals(value))
                && KeyEdits.get(file, edit.key(), profile).equals(Optional.of(value))) return file;
        return KeyEdits.apply(file, edit, (key, now) -> now.equals(wanted.get(identify(profile, key))));
    }

    private static void verify(Map<String, KeyOutline.Entry> actual, Map<String, String> wanted) {
        NavigableSet<String> actualIds = new TreeSet<>(actual.keySet());
        Set<String> all = new TreeSet<>(wanted.keySet());
        all.addAll(actualIds);
        for (String id : all) {
            KeyOutline.Entry entry = actual.get(id);
            String value = wanted.getOrDefault(id, "");
            // An empty list or XML element has a key only while it has no children.
            if (entry == null
                    ? value.isEmpty() && hasWithin(actualIds, id)
                    : entry.value().equals(value)) continue;
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "key: " + id.substring(id.indexOf('\n') + 1)
                            + " would get a wrong value (expected: promote its whole list, or edit the file)");
        }
    }
}
