package dev.attune.model.config;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** An immutable copy of config keys, in document order. Its type shows that it can be shared without another copy. */
final class FrozenKeys extends AbstractMap<String, String> implements Serializable {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // The JDK's unmodifiable maps are serializable.
    private final Map<String, String> keys;

    // 0 until it is counted. A race only repeats the count.
    private transient volatile long characters;

    FrozenKeys(Map<String, String> keys) {
        this.keys = Collections.unmodifiableMap(new LinkedHashMap<>(keys));
    }

    /** See {@link PackedKeys#countCharacters}. Each estimate of an update's memory asks for it. */
    long countCharacters() {
        if (characters == 0 && !keys.isEmpty()) characters = PackedKeys.countCharacters(keys);
        return characters;
    }

    @Override
    public @Nullable String get(Object key) {
        return keys.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return keys.containsKey(key);
    }

    @Override
    public int size() {
        return keys.size();
    }

    @Override
    public Set<String> keySet() {
        return keys.keySet();
    }

    @Override
    public Collection<String> values() {
        return keys.values();
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
        return keys.entrySet();
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super String> action) {
        keys.forEach(action);
    }
}
