package dev.attune.config.promotion;

import dev.attune.config.edit.KeyOutline;
import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keys address list elements by position. This class refuses a promotion that would leave a value of the target in an
 * element that becomes another one, such as the password of one job in a job that was inserted before it.
 */
final class ElementMatcher {
    private static final int ENTRY_BYTES = 100;
    private static final Pattern NAME = Pattern.compile("[.@](?:(?:[\\w-]*[_-])?(?i:name|id|key)|\\w+(?:Name|Id))");
    private static final Pattern INDEX = Pattern.compile("\\[([0-9]{1,9})]$");

    private final NavigableMap<String, String> source = new TreeMap<>();
    private final NavigableMap<String, String> target = new TreeMap<>();
    private final NavigableSet<String> changed;
    private final boolean xml;
    private final Set<String> checked = new LinkedHashSet<>();
    private final Map<String, Map<String, List<Integer>>> positions = new LinkedHashMap<>();
    private final DerivedMemoryLimit memory;

    /** All keys are the ids of {@link KeyPromotion}, in which the first element of an XML list has no index. */
    ElementMatcher(
            Map<String, KeyOutline.Entry> source,
            Map<String, KeyOutline.Entry> target,
            NavigableSet<String> changed,
            boolean xml,
            ParseLimits limits) {
        this.memory = limits.limit("Matching the list elements", 12);
        source.forEach((id, entry) -> this.source.put(id, entry.value()));
        target.forEach((id, entry) -> this.target.put(id, entry.value()));
        this.changed = changed;
        this.xml = xml;
    }

    /** Fails with {@code FAILED_PRECONDITION} if a kept value could end up in another element. */
    void requireSameElements() {
        target.forEach((id, value) -> {
            if (changed.contains(id) || value.equals(source.get(id)) || (value.isEmpty() && has(source, id))) return;
            for (int end = id.indexOf('\n') + 2; end <= id.length(); end++)
                if (end == id.length()
                        ? mayHaveMoved(id)
                        : KeyPatterns.endsSegment(id, end)
                                && !(xml && id.charAt(end) == '[')
                                && markChecked(id.substring(0, end))
                                && !isSafe(id.substring(0, end)))
                    throw new AttuneException(
                            ErrorCode.FAILED_PRECONDITION,
                            "key: " + id.substring(id.indexOf('\n') + 1)
                                    + " is kept, but its list may have another element at that position in the source (expected: the same order in both files, or the whole list marked as environment-specific)");
        });
    }

    /** Returns false if the path was checked before. */
    private boolean markChecked(String path) {
        if (checked.contains(path)) return false;
        memory.count((long) ENTRY_BYTES + path.length());
        return checked.add(path);
    }

    /** Nothing identifies a scalar element, so its position counts only while the list keeps its length. */
    private boolean mayHaveMoved(String id) {
        Matcher indexed = INDEX.matcher(id);
        if (xml || !indexed.find() || !source.containsKey(id)) return false;
        String elements = id.substring(0, indexed.start()) + "[";
        return markChecked(elements)
                && changed.subSet(elements, elements + Character.MAX_VALUE).stream()
                        .anyMatch(each -> source.containsKey(each) != target.containsKey(each));
    }

    private boolean isSafe(String element) {
        Matcher indexed = INDEX.matcher(element);
        boolean hasIndex = indexed.find();
        String list = hasIndex ? element.substring(0, indexed.start()) : element;
        boolean several = has(source, list + "[1]") || has(target, list + "[1]");
        if (!(xml ? several : hasIndex && has(target, list + "[0]")) || !KeyPromotion.hasWithin(changed, list))
            return true;
        List<Integer> here = List.of(hasIndex ? Integer.parseInt(indexed.group(1)) : 0);
        List<String> fields = listFields(target.navigableKeySet(), element);
        List<String> names =
                fields.stream().filter(field -> NAME.matcher(field).matches()).toList();
        boolean same = listFields(changed, element).isEmpty() || (!several && names.isEmpty());
        // A value that only this element has identifies it. Names are preferred to other values.
        for (String field : names.isEmpty() ? fields : names) {
            String value = target.getOrDefault(element + field, "");
            if (!findPositions(false, list, field, value).equals(here)) continue;
            List<Integer> inSource = findPositions(true, list, field, value);
            if (inSource.equals(here)) same = true;
            else if (!inSource.isEmpty() && !inSource.containsAll(here)) return false;
        }
        return same;
    }

    private static boolean has(NavigableMap<String, String> keys, String id) {
        return KeyPromotion.hasWithin(keys.navigableKeySet(), id);
    }

    private List<String> listFields(NavigableSet<String> ids, String element) {
        return Stream.of(".", xml ? "@" : "[")
                .flatMap(separator ->
                        ids.subSet(element + separator, element + separator + Character.MAX_VALUE).stream())
                .map(id -> id.substring(element.length()))
                .toList();
    }

    private List<Integer> findPositions(boolean inSource, String list, String field, String value) {
        NavigableMap<String, String> keys = inSource ? source : target;
        return positions
                .computeIfAbsent(inSource + list + "\n" + field, absent -> {
                    Map<String, List<Integer>> byValue = new LinkedHashMap<>();
                    for (int i = 0; i == 0 || has(keys, list + "[" + i + "]"); i++) {
                        String found = keys.get((xml && i == 0 ? list : list + "[" + i + "]") + field);
                        if (found != null)
                            byValue.computeIfAbsent(found, none -> new ArrayList<>())
                                    .add(i);
                    }
                    memory.count(absent.length() + ENTRY_BYTES * (1L + byValue.size()));
                    return byValue;
                })
                .getOrDefault(value, List.of());
    }
}
