package dev.attune.config.diff;

import dev.attune.config.format.Document;
import dev.attune.config.format.Part;
import dev.attune.model.text.TextFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The values or lines of one content, grouped without their positions, as {@link StoppedEdit} compares them. Immutable. */
final class CountedValues {
    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");
    private static final Pattern WORD = Pattern.compile("[^\\s,;\"']+");
    private static final Pattern FIRST_WORD_END = Pattern.compile("[ =:]");
    private static final Pattern COMMENT = Pattern.compile("^(#|//|;).*| # .*");
    private static final Pattern LINE_END = Pattern.compile("\n|\r(?!\n)");
    // Formats such as nginx's allow several statements in a line.
    private static final Pattern STATEMENT_END = Pattern.compile("(?<=[;{]) |(?<=^}| }) |(?<=;)(?=})");
    private static final Pattern SPACES = Pattern.compile("\\s+");

    final List<Item> items;
    private final Map<String, List<Item>> slots;
    private final Map<String, List<Item>> units;
    private final Map<Value, Long> counts;

    /** @param slot the key without its indices, or the first word of a line */
    record Value(String slot, String text) {}

    /**
     * One occurrence of a value.
     *
     * @param key empty for a line
     * @param indent the indentation of a line
     */
    record Item(Value value, String key, int indent) {
        /** Returns the key, or its outermost list; empty for a line. */
        String unit() {
            return toUnit(key);
        }

        boolean isPlainKey() {
            return !key.isEmpty() && key.equals(value.slot);
        }

        /** Returns whether an adjacent item is in the list element of this key, or in the block below this line. */
        boolean encloses(Item other) {
            if (key.isEmpty()) return other.indent > indent;
            return !isPlainKey() && other.key.startsWith(key.substring(0, key.lastIndexOf(']') + 1));
        }

        String show() {
            return key.isEmpty() ? value.text : key + "=" + value.text;
        }
    }

    CountedValues(List<Item> items) {
        this.items = items;
        slots = items.stream()
                .collect(Collectors.groupingBy(each -> each.value.slot, LinkedHashMap::new, Collectors.toList()));
        units = items.stream().collect(Collectors.groupingBy(Item::unit, LinkedHashMap::new, Collectors.toList()));
        counts = items.stream().collect(Collectors.groupingBy(Item::value, LinkedHashMap::new, Collectors.counting()));
    }

    /** Reads the keys of all profiles, named as in {@link ProfileKeys}. Null is an absent file. */
    static CountedValues ofKeys(@Nullable Document content, UnaryOperator<String> aliases) {
        List<Item> items = new ArrayList<>();
        for (Part part : content == null ? List.<Part>of() : content.documents()) {
            String scope = part.isForAll() ? "" : part.scope() + ":";
            part.keys().forEach((key, value) -> {
                String name = scope.isEmpty() ? key : scope + key;
                items.add(new Item(new Value(toSlot(name), aliases.apply(value)), name, 0));
            });
        }
        return new CountedValues(items);
    }

    /** What counts in a line, from the least to the most. */
    enum Detail {
        WORDS,
        /** Comments and lines of punctuation too. */
        COMMENTS,
        WHITESPACE
    }

    /** Reads the lines of a text. Null is an absent file. */
    static CountedValues ofLines(@Nullable Document content, UnaryOperator<String> aliases, Detail detail) {
        List<Item> items = new ArrayList<>();
        String whole = content == null ? "" : TextFile.shown(content.bytes()).replace("\uFEFF", "");
        for (String line : LINE_END.split(aliases.apply(whole), -1)) {
            String text = SPACES.matcher(line.strip()).replaceAll(" ");
            if (detail == Detail.WORDS) text = COMMENT.matcher(text).replaceFirst("");
            int indent = line.length() - line.stripLeading().length();
            for (String part : detail == Detail.WORDS ? STATEMENT_END.split(text, -1) : new String[] {text}) {
                if (part.isEmpty()
                        || (detail == Detail.WORDS && part.codePoints().noneMatch(Character::isLetterOrDigit)))
                    continue;
                items.add(new Item(
                        new Value(FIRST_WORD_END.split(part, 2)[0], detail == Detail.WHITESPACE ? line : part),
                        "",
                        indent));
                if (part.endsWith("{")) indent++;
            }
        }
        return new CountedValues(items);
    }

    static String toUnit(String key) {
        return key.indexOf('[') < 0 ? key : INDEX.split(key, 2)[0];
    }

    private static String toSlot(String key) {
        return key.indexOf('[') < 0 ? key : INDEX.matcher(key).replaceAll("[]");
    }

    long count(Value value) {
        return counts.getOrDefault(value, 0L);
    }

    Set<String> slots() {
        return slots.keySet();
    }

    List<Item> inSlot(String slot) {
        return slots.getOrDefault(slot, List.of());
    }

    Set<String> units() {
        return units.keySet();
    }

    /** Returns a list or a text with its positions, for an exact comparison. */
    List<String> spell(String unit) {
        Stream<String> shown = units.getOrDefault(unit, List.of()).stream().map(Item::show);
        return (unit.isEmpty() ? shown : shown.sorted()).toList();
    }

    /** Returns whether a unit has the same items in the same order in another content. */
    boolean hasSame(String unit, CountedValues other) {
        return units.getOrDefault(unit, List.of()).equals(other.units.getOrDefault(unit, List.of()));
    }

    /** Returns the items of a slot whose values occur less often in another content. */
    List<Item> listSurplus(String slot, CountedValues other) {
        List<Item> surplus = new ArrayList<>();
        for (Item each : inSlot(slot)) if (count(each.value) > other.count(each.value)) surplus.add(each);
        return surplus;
    }

    /** Returns the words of a slot that occur less often in another content. */
    Set<String> findSurplusWords(String slot, CountedValues other) {
        Map<String, Integer> surplus = new LinkedHashMap<>();
        inSlot(slot).stream().flatMap(CountedValues::splitWords).forEach(word -> surplus.merge(word, 1, Integer::sum));
        other.inSlot(slot).stream()
                .flatMap(CountedValues::splitWords)
                .forEach(word -> surplus.merge(word, -1, Integer::sum));
        surplus.values().removeIf(count -> count <= 0);
        return surplus.keySet();
    }

    static Stream<String> splitWords(Item item) {
        return WORD.matcher(item.value.text).results().map(MatchResult::group);
    }

    /**
     * Leaves out the values that an additional element or block shares with those of another content, such as a filter that every route has.
     * They would make any other new route look like this one.
     */
    CountedValues withoutBoilerplate(CountedValues other) {
        List<Item> kept = new ArrayList<>();
        Map<Value, Long> left = new LinkedHashMap<>(counts);
        Item head = null;
        for (int i = 0; i < items.size(); i++) {
            Item item = items.get(i);
            long shared = other.count(item.value);
            if (head == null || !head.encloses(item)) {
                boolean first = i == 0 || item.key.isEmpty() || !item.encloses(items.get(i - 1));
                boolean additional = shared == 0
                        && inSlot(item.value.slot).size()
                                > other.inSlot(item.value.slot).size();
                head = first && additional ? item : null;
            } else if (shared > 0 && left.merge(item.value, -1L, Long::sum) >= shared) continue;
            kept.add(item);
        }
        return kept.size() == items.size() ? this : new CountedValues(kept);
    }

    /** Returns the values in whose place another content has a new one: in the same slot, and after the same value. */
    Set<Value> findReplacedIn(CountedValues other) {
        Map<Value, Integer> theirs = other.findPositions();
        Set<Value> replaced = new LinkedHashSet<>();
        findPositions().forEach((previous, position) -> {
            Integer there = theirs.get(previous);
            if (there == null || there + 1 == other.items.size() || position + 1 == items.size()) return;
            Value own = items.get(position + 1).value;
            Value next = other.items.get(there + 1).value;
            if (own.slot.equals(next.slot) && count(own) == 1 && count(next) == 0) replaced.add(own);
        });
        return replaced;
    }

    /** Returns the position of each value that occurs once. A plain key goes by its name alone. */
    Map<Value, Integer> findPositions() {
        Map<Value, Integer> positions = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i++)
            if (count(items.get(i).value) == 1) positions.put(identify(items.get(i)), i);
        return positions;
    }

    static Value identify(Item item) {
        return item.isPlainKey() ? new Value(item.key, "") : item.value;
    }
}
