package dev.attune.centre.files;

import dev.attune.centre.keyspace.KeyspaceClient;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.http.memory.ReadAccount;
import dev.attune.http.memory.SoftCache;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the rollouts of a file. A timeline needs them for thousands of files, and a rollout can name as many, so the records of an
 * environment are decoded only when one of them has changed. Older rollouts that have ended are omitted once newer ones name too many
 * files. Thread-safe.
 */
public final class RolloutIndexCache {
    private static final int ENVIRONMENTS_MAX = 16;
    private static final int ENDED_FILES_MAX = 50_000;
    private static final long ENDED_BYTES_MAX = Runtime.getRuntime().maxMemory() / 24;
    private static final int FILE_BYTES = 300;

    private final SoftCache<String, Index> indexes = new SoftCache<>(ENVIRONMENTS_MAX);

    /** @param versions the keys and revisions of the records */
    private record Index(List<KeyValue> versions, CompletableFuture<DecodedRollouts> decoded) {}

    /** A rollout, and the release of one file that it replaces. */
    record Delivery(RolloutRecord rollout, long replaced) {}

    /** Completes with the file's rollouts by the release that each one delivers. */
    CompletableFuture<Map<Long, Delivery>> find(KeyspaceClient reads, Coordinate file, ReadLevel level) {
        return read(reads, file.environment(), level).thenApply(all -> all.byFile.getOrDefault(file, Map.of()));
    }

    /** Completes with the rollouts of an environment, newest first. */
    public CompletableFuture<RolloutHistory> list(KeyspaceClient reads, String environment, ReadLevel level) {
        return read(reads, environment, level)
                .thenApply(all -> new RolloutHistory(List.copyOf(all.records), all.isFull()));
    }

    private CompletableFuture<DecodedRollouts> read(KeyspaceClient reads, String environment, ReadLevel level) {
        Operation.Range records = Operation.Range.of(RolloutKeys.records(environment));
        return reads.found(records.withView(Operation.View.KEYS_ONLY), level).thenCompose(found -> {
            Index index = indexes.get(environment);
            if (index == null
                    || index.decoded.isCompletedExceptionally()
                    || !index.versions.equals(found.keyValues())) {
                DecodedRollouts all = new DecodedRollouts();
                index = new Index(
                        found.keyValues(),
                        ReadAccount.callUncounted(() -> RolloutScanner.scan(reads, records, all::add))
                                .thenApply(done -> all));
                indexes.put(environment, index);
            }
            return ReadAccount.propagate(index.decoded);
        });
    }

    private static final class DecodedRollouts {
        private final List<RolloutRecord> records = new ArrayList<>();
        private final Map<Coordinate, Map<Long, Delivery>> byFile = new HashMap<>();
        private int endedFiles;
        private long endedBytes;

        boolean isFull() {
            return endedFiles > ENDED_FILES_MAX || endedBytes > ENDED_BYTES_MAX;
        }

        void add(KeyValue stored) {
            RolloutRecord record = RolloutRecordCodec.decodeRecord(stored.value());
            if (record.phase().isEnd()) {
                endedFiles += record.plan().files().size();
                for (FileMove each : record.plan().files())
                    endedBytes += FILE_BYTES + each.file().toString().length();
                if (isFull()) return;
            }
            records.add(record);
            for (FileMove move : record.plan().files())
                byFile.computeIfAbsent(move.file(), file -> new TreeMap<>())
                        .putIfAbsent(move.after(), new Delivery(record, move.before()));
        }
    }
}
