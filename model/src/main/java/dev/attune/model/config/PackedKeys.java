package dev.attune.model.config;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Many config keys and their values in one string, in document order. A hash map has five objects per key, which makes garbage
 * collections slow while large files are cached. Immutable.
 */
public final class PackedKeys extends AbstractMap<String, String> {
    private static final int KEYS_MIN = 4_096;
    private static final int CHARACTERS_PER_KEY = 100;

    private final String text;
    // Where each key and each value starts, and then the end of the text.
    private final int[] offsets;
    // An open-addressing table of entry numbers, counted from 1.
    private final int[] slots;
    private final long seed;

    private PackedKeys(Map<String, String> keys, int characters, long seed) {
        this.seed = seed;
        offsets = new int[2 * keys.size() + 1];
        slots = new int[4 * Integer.highestOneBit(keys.size())];
        StringBuilder all = new StringBuilder(characters);
        int number = 0;
        for (Map.Entry<String, String> each : keys.entrySet()) {
            number++;
            offsets[2 * number - 1] = all.append(each.getKey()).length();
            offsets[2 * number] = all.append(each.getValue()).length();
            int slot = hash(each.getKey());
            while (slots[slot] != 0) slot = (slot + 1) % slots.length;
            slots[slot] = number;
        }
        text = all.toString();
    }

    /**
     * Returns a packed copy if the map has many short keys and values. Otherwise returns the map unchanged.
     *
     * @param sha256 the digest of their file. It seeds the hash function, so that keys cannot be made to collide
     */
    public static Map<String, String> pack(Map<String, String> keys, String sha256) {
        if (keys.size() < KEYS_MIN) return keys;
        long characters = countCharacters(keys);
        return characters > (long) CHARACTERS_PER_KEY * keys.size()
                ? keys
                : new PackedKeys(keys, (int) characters, HexFormat.fromHexDigitsToLong(sha256, 0, 16));
    }

    /** Returns the total length of all keys and values. Nesting and aliases can make it far greater than the size of their file. */
    public static long countCharacters(@Nullable Map<String, String> keys) {
        if (keys == null) return 0;
        if (keys instanceof PackedKeys packed) return packed.text.length();
        if (keys instanceof FrozenKeys frozen) return frozen.countCharacters();
        long characters = 0;
        for (Map.Entry<String, String> each : keys.entrySet())
            characters += each.getKey().length() + each.getValue().length();
        return characters;
    }

    /** Returns an unmodifiable copy in the same order. Packed keys and earlier copies are shared instead. */
    public static Map<String, String> copyOf(Map<String, String> keys) {
        return keys instanceof PackedKeys || keys instanceof FrozenKeys ? keys : new FrozenKeys(keys);
    }

    /** Returns the key and value at a position in document order. */
    public Map.Entry<String, String> entryAt(int index) {
        return Map.entry(slice(2 * index), slice(2 * index + 1));
    }

    private int hash(String key) {
        long hash = seed;
        for (int i = 0; i < key.length(); i++) hash = Long.rotateLeft((hash ^ key.charAt(i)) * 0x9E3779B97F4A7C15L, 29);
        return (int) hash & (slots.length - 1);
    }

    private String slice(int index) {
        return text.substring(offsets[index], offsets[index + 1]);
    }

    @Override
    public @Nullable String get(Object key) {
        if (!(key instanceof String name)) return null;
        for (int slot = hash(name); slots[slot] != 0; slot = (slot + 1) % slots.length)
            if (slice(2 * slots[slot] - 2).equals(name)) return slice(2 * slots[slot] - 1);
        return null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return offsets.length / 2;
    }

    @Override
    public Collection<String> values() {
        return view(i -> slice(2 * i + 1));
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
        List<Map.Entry<String, String>> entries = view(this::entryAt);
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<String, String>> iterator() {
                return entries.iterator();
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }

    private <T> List<T> view(IntFunction<T> element) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return element.apply(index);
            }

            @Override
            public int size() {
                return PackedKeys.this.size();
            }
        };
    }
}
