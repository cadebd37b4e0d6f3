package dev.attune.services.files.outcomes;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.config.release.Reversal;
import dev.attune.http.RequestMemory;
import dev.attune.http.memory.Caches;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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
    // With short names, the index takes this multiple of the stored size of its files.
    private static final int DECODED_WEIGHT = 16;
    // This much of a stored record is its key, author, times and strategy, which hardly grow when they are decoded.
    private static final int HEADER_BYTES = 256;

    private final KeyspaceClient reads;
    private final Cache<String, Index> indexes = Caches.createSoft(ENVIRONMENTS_MAX);

    /** Creates the cache that all services on one keyspace share. */
    public RolloutIndexCache(KeyspaceClient reads) {
        this.reads = reads;
    }

    /** @param versions the keys and revisions of the records */
    private record Index(List<KeyValue> versions, DecodedRollouts decoded) {}

    /** A rollout, and the release of one file that it replaces. */
    record Delivery(RolloutRecord rollout, long replaced) {}

    /** Returns the file's rollouts by the release that each one delivers. */
    Map<Long, Delivery> find(Coordinate file, ReadLevel level) {
        return read(file.environment(), level, false).byFile.getOrDefault(file, Map.of());
    }

    /** Returns the rollout that delivered a release, if it is retained. */
    public Optional<RolloutRecord> findDelivering(Coordinate file, long release, ReadLevel level) {
        return Optional.ofNullable(find(file, level).get(release)).map(Delivery::rollout);
    }

    /** Returns the retained rollouts of the releases that a rollback takes back. */
    public List<RolloutRecord> listReversed(Coordinate file, Reversal reversal, ReadLevel level) {
        Long only = reversal.undone();
        return find(file, level).entrySet().stream()
                .filter(each -> only == null ? each.getKey() > reversal.restored() : only.equals(each.getKey()))
                .map(each -> each.getValue().rollout())
                .toList();
    }

    /** Returns the rollouts of an environment, newest first. */
    public RolloutHistory list(String environment, ReadLevel level) {
        DecodedRollouts all = read(environment, level, true);
        return new RolloutHistory(List.copyOf(all.records), all.isFull());
    }

    /**
     * A request reserves memory before it starts a scan, so the requests that share the scan never depend on its turn.
     *
     * @param retains whether the caller keeps all records, which then outlive their entry in the cache
     */
    private DecodedRollouts read(String environment, ReadLevel level, boolean retains) {
        Operation.Range records = Operation.Range.of(RolloutKeys.records(environment));
        KeyspaceClient.Found found = reads.found(records.withView(Operation.View.KEYS_ONLY), level);
        List<KeyValue> versions = found.keyValues();
        if (versions.isEmpty()) return new DecodedRollouts();
        Index cached = findCurrent(environment, versions);
        if (cached != null && !retains) return cached.decoded;
        long stored = reads.measure(List.of(records.range()));
        RequestMemory.announce(estimateBytes(stored, versions.size()));
        return findOrScan(environment, versions).decoded;
    }

    private static long estimateBytes(long storedBytes, long records) {
        return storedBytes * MemoryBudget.READ_WEIGHT
                + Math.max(0, storedBytes - records * HEADER_BYTES) * DECODED_WEIGHT;
    }

    private @Nullable Index findCurrent(String environment, List<KeyValue> versions) {
        Index index = indexes.getIfPresent(environment);
        return index == null || !index.versions.equals(versions) ? null : index;
    }

    private Index findOrScan(String environment, List<KeyValue> versions) {
        Index cached = findCurrent(environment, versions);
        if (cached != null) return cached;
        Operation.Range records = Operation.Range.of(RolloutKeys.records(environment));
        DecodedRollouts all = new DecodedRollouts();
        RolloutScanner.scan(reads, records, all::add);
        Index index = new Index(versions, all);
        indexes.put(environment, index);
        return index;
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
            // The parents of later releases do not show when a protected write became current, or that it did so as a
            // merged copy.
            if (record.isCompletedWrite() && record.kind() != RolloutKind.PROTECTED_WRITE) return;
            if (record.phase().isEnd()) {
                endedFiles += record.plan().files().size();
                for (FileMove each : record.plan().files())
                    endedBytes += FILE_BYTES + each.file().toString().length();
                if (isFull()) return;
            }
            if (!record.isCompletedWrite()) records.add(record);
            // A restart delivers no release.
            for (FileMove move : record.plan().files())
                if (move.before() != move.after())
                    byFile.computeIfAbsent(move.file(), file -> new TreeMap<>())
                            .putIfAbsent(move.after(), new Delivery(record, move.before()));
        }
    }
}
