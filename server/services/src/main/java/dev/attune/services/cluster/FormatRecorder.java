package dev.attune.services.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.keyspace.AsyncKeyspaceClient;
import dev.attune.services.keyspace.ClusterFeature;
import dev.attune.services.keyspace.Keyspace;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Raises the format in the replicated state before a feature's data is written. Every replica, log snapshot and backup with that data
 * therefore has the format too.
 *
 * <p>Version 07348159 reads format 7, but refuses every stored format above 6, exactly as 83e399b9 does. Storing format 7 would stop
 * its nodes during an upgrade, and prevent a downgrade to it. So a cluster that has run that version never stores format 7.
 *
 * <p>Thread-safe; does not block.
 */
public final class FormatRecorder {
    /** The feature level of 07348159. Lower formats are stored only with a compatibility level. */
    private static final int FORMAT_OF_07348159 = 7;

    private static final Bytes RAN_07348159 = SystemKeys.of("cluster/ran-07348159");

    private final AsyncKeyspaceClient store;

    public FormatRecorder(Keyspace keyspace) {
        this.store = new KeyspaceClient(keyspace).async();
    }

    /** Returns whether the use of a feature raises the format. */
    public static boolean covers(ClusterFeature feature) {
        return feature.level() >= FORMAT_OF_07348159;
    }

    /** Completes when the stored format is at least this one. Only the first call for a format writes. */
    public CompletableFuture<Void> record(int format) {
        return store.one(StoredLevel.FORMAT_KEY, ReadLevel.STALE).thenCompose(stored -> {
            if (parse(stored) >= format) return completedFuture(null);
            CompletableFuture<Boolean> exempt =
                    format == FORMAT_OF_07348159 ? hasRun07348159() : completedFuture(false);
            return exempt.thenCompose(skips -> skips ? completedFuture(null) : raise(format));
        });
    }

    private CompletableFuture<Void> raise(int format) {
        return store.one(StoredLevel.FORMAT_KEY, ReadLevel.LINEARIZABLE).thenCompose(stored -> {
            if (parse(stored) >= format) return completedFuture(null);
            Compare unchanged = Compare.modRevisionIs(
                    StoredLevel.FORMAT_KEY, stored.map(KeyValue::modRevision).orElse(0L));
            Operation put = Operation.Put.of(StoredLevel.FORMAT_KEY, Bytes.utf8(Integer.toString(format)));
            return store.run(new Operation.Txn(List.of(unchanged), List.of(put), List.of()))
                    .thenCompose(done -> done.succeeded() ? completedFuture(null) : raise(format));
        });
    }

    private static int parse(Optional<KeyValue> stored) {
        return stored.map(each -> Integer.parseInt(each.value().toUtf8())).orElse(0);
    }

    /** Stores whether a member runs 07348159. Call it before this node rewrites its member record, which may be the only evidence. */
    public CompletableFuture<?> recordEarlierVersion() {
        Operation.Txn put = new Operation.Txn(
                List.of(Compare.absent(RAN_07348159)), List.of(Operation.Put.of(RAN_07348159, Bytes.EMPTY)), List.of());
        return hasMemberOf07348159().thenCompose(found -> found ? store.run(put) : completedFuture(null));
    }

    /** Reads the key last, because it is written before the member record is replaced. */
    private CompletableFuture<Boolean> hasRun07348159() {
        return hasMemberOf07348159()
                .thenCompose(found -> found
                        ? completedFuture(true)
                        : store.one(RAN_07348159, ReadLevel.LINEARIZABLE).thenApply(Optional::isPresent));
    }

    private CompletableFuture<Boolean> hasMemberOf07348159() {
        return store.range(Member.ALL, ReadLevel.LINEARIZABLE).thenApply(records -> records.stream()
                .anyMatch(each -> Member.readFeatureLevel(each) == FORMAT_OF_07348159));
    }
}
