package dev.attune.services.files;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.http.memory.Caches;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import java.util.function.Function;

/**
 * Caches the decoded form of small values that rarely change but are read with every write. Thread-safe.
 *
 * @param <T> the decoded type
 */
final class DecodedCache<T> {
    private static final int CACHED_MAX = 4_096;

    private final Function<Bytes, T> decode;
    private final Cache<Bytes, Entry<T>> cache = Caches.createSoft(CACHED_MAX);

    private record Entry<T>(long revision, T value) {}

    DecodedCache(Function<Bytes, T> decode) {
        this.decode = decode;
    }

    T of(KeyValue found) {
        Entry<T> known = cache.getIfPresent(found.key());
        // A key never has two values at one revision.
        if (known != null && known.revision() == found.modRevision()) return known.value();
        T value = decode.apply(found.value());

        cache.put(found.key(), new Entry<>(found.modRevision(), value));
        return value;
    }
}
