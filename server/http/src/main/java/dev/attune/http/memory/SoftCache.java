package dev.attune.http.memory;

import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cache for values that are derived from users' content and have no known size, such as compiled schemas. The garbage collector drops
 * them before the heap runs out, so they need no share of the {@link MemoryBudget}. Thread-safe.
 *
 * @param <K> the type of the keys, which must be small
 * @param <V> the type of the values
 */
public final class SoftCache<K, V> {
    private final int entriesMax;
    private final Map<K, SoftReference<V>> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** @param entriesMax above this number, the least recently used entry is evicted */
    public SoftCache(int entriesMax) {
        this.entriesMax = entriesMax;
    }

    /** Returns the value, or null if it was evicted or never added. */
    public synchronized @Nullable V get(K key) {
        SoftReference<V> value = entries.get(key);
        return value == null ? null : value.get();
    }

    public synchronized void put(K key, V value) {
        entries.put(key, new SoftReference<>(value));
        if (entries.size() > entriesMax)
            entries.remove(entries.keySet().iterator().next());
    }
}
