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
    private static final int KEPT_MAX = 4_096;

    private final Function<Bytes, T> decode;
    private final Cache<Bytes, Kept<T>> kept = Caches.createSoft(KEPT_MAX);

    private record Kept<T>(long revision, T value) {}

    DecodedCache(Function<Bytes, T> decode) {
        this.decode = decode;
    }

    T of(KeyValue found) {
        Kept<T> known = kept.getIfPresent(found.key());
        // A key never has two values at one revision.
        if (known != null && known.revision() == found.modRevision()) return known.value();
        T value = decode.apply(found.value());

        kept.put(found.key(), new Kept<>(found.modRevision(), value));
        return value;
    }
}
