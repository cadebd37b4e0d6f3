package dev.attune.config.format;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Collects the flattened keys of one document within bounds, so that a small hostile text (aliases of aliases, long
 * paths) cannot grow into a large map.
 */
final class FlatKeys {
    static final int KEYS_MAX = 50_000;
    private static final int KEY_LENGTH_MAX = 1024;
    private static final int KEY_CHARACTERS_MAX = 10 << 20;
    private static final int VALUE_CHARACTERS_MAX = 8 << 20;

    // Two strings and a map entry.
    private static final int KEY_BYTES = 130;
    private static final Comparator<TextPosition> POSITIONS =
            Comparator.comparingInt(TextPosition::line).thenComparingInt(TextPosition::column);

    /** The total size of all documents of a file. */
    static final class Size {
        private int keys;
        private long keyCharacters;
        private long valueCharacters;
        private final ParseLimits limits;
        private final long charactersMax;
        private final TreeBudget tree;
        private boolean repeatsKeys;

        Size(ParseLimits limits) {
            this.limits = limits;
            // With the default heap, this is above the sum of the two fixed limits.
            this.charactersMax = limits.heapBytes() / 26;
            this.tree = new TreeBudget(limits);
        }

        boolean repeatsKeys() {
            return repeatsKeys;
        }

        ParseLimits limits() {
            return limits;
        }
    }

    private final Map<String, String> keys = new LinkedHashMap<>();
    private final Map<String, TextPosition> places = new LinkedHashMap<>();
    private final Size size;

    FlatKeys(ParseLimits limits) {
        this(new Size(limits));
    }

    FlatKeys(Size size) {
        this.size = size;
    }

    /** Counts a map or list, which needs memory when the document is edited or compared. */
    void countContainer() {
        size.tree.countContainers(1);
    }

    /** Adds a key that must be new. */
    void add(String key, String value, TextPosition place) {
        TextPosition first = places.put(key, place);
        if (first != null) throw twice(key, first, place);
        put(key, value, place);
    }

    /** Adds a key that may be written both dotted and nested. As in Spring Boot, the later one in the text counts. */
    void addOrOverride(String key, String value, TextPosition place) {
        TextPosition other = places.get(key);
        size.repeatsKeys |= other != null;
        if (other != null && POSITIONS.compare(place, other) < 0) return;
        places.put(key, place);
        put(key, value, place);
    }

    static InvalidDocumentException tooMany(TextPosition place) {
        return place.invalid("keys: more than " + KEYS_MAX + " in one file");
    }

    static InvalidDocumentException twice(String key, TextPosition first, TextPosition second) {
        if (first.line() == 0) return second.invalid("key appears twice: " + shortened(key) + " (expected: once)");
        return second.invalid("key appears twice: " + shortened(key) + ", first in line " + first.line() + ", column "
                + first.column() + " (expected: once)");
    }

    /** Adds a key or replaces its value. */
    void put(String key, String value, TextPosition place) {
        if (key.length() > KEY_LENGTH_MAX)
            throw place.invalid("key: " + key.length() + " characters (expected: <= " + KEY_LENGTH_MAX + ")");
        boolean isNew = !keys.containsKey(key);
        if (isNew) count(key, place);
        size.valueCharacters += value.length();
        if (size.valueCharacters > VALUE_CHARACTERS_MAX)
            throw place.invalid("values: more than " + VALUE_CHARACTERS_MAX + " characters in one file");
        // The file is valid, so readers must not treat it as one without keys.
        if (size.keyCharacters + size.valueCharacters > size.charactersMax)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The keys and values of a file have more than " + size.charactersMax
                            + " characters. Use less nesting" + size.limits.advice() + ".");
        size.limits.announce((isNew ? (long) KEY_BYTES + key.length() : 0) + value.length());
        keys.put(key, value);
    }

    private void count(String key, TextPosition place) {
        if (++size.keys > KEYS_MAX) throw tooMany(place);
        size.keyCharacters += key.length();
        if (size.keyCharacters > KEY_CHARACTERS_MAX)
            throw place.invalid("keys: more than " + KEY_CHARACTERS_MAX + " characters in one file");
    }

    /** Returns the key of {@code name} below {@code parent}. As in Spring, no dot precedes a name in brackets. */
    static String child(String parent, String name, TextPosition place) {
        if (parent.length() + name.length() > KEY_LENGTH_MAX)
            throw place.invalid("key: more than " + KEY_LENGTH_MAX + " characters");
        return parent.isEmpty() || name.startsWith("[") ? parent + name : parent + "." + name;
    }

    static String element(String parent, int index) {
        return parent + "[" + index + "]";
    }

    boolean repeatsKeys() {
        return size.repeatsKeys;
    }

    Map<String, String> toMap() {
        return keys;
    }

    static String shortened(String key) {
        return key.length() <= 80 ? key : key.substring(0, 80) + "…";
    }
}
