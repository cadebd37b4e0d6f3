package dev.attune.centre.files;

import dev.attune.centre.keyspace.KeyspaceClient;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.http.memory.SoftCache;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the rollouts of a file. A timeline needs them for thousands of files, and a rollout can name as many, so the records of an
 * environment are decoded only when one of them has changed. Thread-safe.
 */
final class RolloutIndexCache {
    private static final int ENVIRONMENTS_MAX = 16;

    private final SoftCache<String, Index> indexes = new SoftCache<>(ENVIRONMENTS_MAX);

    /** @param versions the keys and revisions of the records */
    private record Index(
            List<KeyValue> versions, CompletableFuture<Map<Coordinate, Map<Long, RolloutRecord>>> byFile) {}

    /** Completes with the file's rollouts by the release that each one delivers. */
    CompletableFuture<Map<Long, RolloutRecord>> find(KeyspaceClient reads, Coordinate file, ReadLevel level) {
        KeyRange records = RolloutKeys.records(file.environment());
        return reads.found(Operation.Range.of(records).withView(Operation.View.KEYS_ONLY), level)
                .thenCompose(found -> {
                    Index index = indexes.get(file.environment());
                    if (index == null
                            || index.byFile.isCompletedExceptionally()
                            || !index.versions.equals(found.keyValues())) {
                        index = new Index(
                                found.keyValues(),
                                reads.range(records, ReadLevel.atLeast(found.revision()))
                                        .thenApply(RolloutIndexCache::decode));
                        indexes.put(file.environment(), index);
                    }
                    return index.byFile;
                })
                .thenApply(byFile -> byFile.getOrDefault(file, Map.of()));
    }

    private static Map<Coordinate, Map<Long, RolloutRecord>> decode(List<KeyValue> records) {
        Map<Coordinate, Map<Long, RolloutRecord>> byFile = new HashMap<>();
        for (KeyValue each : records) {
            RolloutRecord record = RolloutRecordCodec.decodeRecord(each.value());
            for (FileMove move : record.plan().files())
                byFile.computeIfAbsent(move.file(), file -> new TreeMap<>()).put(move.after(), record);
        }
        return byFile;
    }
}
