package dev.attune.store;

import dev.attune.model.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a key's history by hash. A map that grows moves all its entries at once, which for a million keys would stop reads and writes for a
 * tenth of a second. The keys are therefore spread over many maps.
 */
final class KeyTable {
    private static final int SHARD_BITS = 8;
    // Spreads similar hashes over the upper bits, which choose the map. Within it, the lower bits choose the bucket.
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    private final List<Map<Bytes, KeyHistory>> shards = Stream.<Map<Bytes, KeyHistory>>generate(HashMap::new)
            .limit(1 << SHARD_BITS)
            .toList();

    @Nullable KeyHistory get(Bytes key) {
        return findShard(key).get(key);
    }

    void add(KeyHistory history) {
        findShard(history.key()).put(history.key(), history);
    }

    void remove(KeyHistory history) {
        findShard(history.key()).remove(history.key());
    }

    int size() {
        return shards.stream().mapToInt(Map::size).sum();
    }

    void clear() {
        shards.forEach(Map::clear);
    }

    private Map<Bytes, KeyHistory> findShard(Bytes key) {
        return shards.get((key.hashCode() * GOLDEN_RATIO) >>> (Integer.SIZE - SHARD_BITS));
    }
}
