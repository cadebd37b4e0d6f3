package dev.attune.http.memory;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.function.ToIntFunction;

/** Creates the caches of a node. They do their maintenance on the calling thread. */
public final class Caches {
    private Caches() {}

    /** Returns a cache for small entries. */
    public static <K, V> Cache<K, V> create(int entriesMax) {
        return configure(entriesMax).build();
    }

    /**
     * Returns a cache for values that are derived from users' content and have no known size, such as compiled schemas. The garbage
     * collector drops them before the heap runs out, so they need no pool of the {@link MemoryBudget}. The keys must be small.
     */
    public static <K, V> Cache<K, V> createSoft(int entriesMax) {
        return configure(entriesMax).softValues().build();
    }

    /** Returns a cache like {@link #createSoft} for values whose size can be estimated, and that are needed for a minute at most. */
    public static <K, V> Cache<K, V> createShortLived(long bytesMax, ToIntFunction<V> estimateBytes) {
        return Caffeine.newBuilder()
                .maximumWeight(bytesMax)
                .<K, V>weigher((key, value) -> estimateBytes.applyAsInt(value))
                .expireAfterAccess(Duration.ofMinutes(1))
                .executor(Runnable::run)
                .softValues()
                .build();
    }

    /** Returns a cache like {@link #createSoft} that compares its keys by identity, and does not retain them. */
    public static <K, V> Cache<K, V> createForInstances(int entriesMax) {
        return configure(entriesMax).weakKeys().softValues().build();
    }

    /** Returns a cache that retains no value. An entry lasts while its value is in use, and then until the next garbage collection. */
    public static <K, V> Cache<K, V> createWeak(int entriesMax) {
        return configure(entriesMax).weakValues().build();
    }

    private static Caffeine<Object, Object> configure(int entriesMax) {
        return Caffeine.newBuilder().maximumSize(entriesMax).executor(Runnable::run);
    }
}
