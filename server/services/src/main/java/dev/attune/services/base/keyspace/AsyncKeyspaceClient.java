package dev.attune.services.base.keyspace;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient.Done;
import dev.attune.services.base.keyspace.KeyspaceClient.Found;
import dev.attune.store.Command;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Small reads and transactions for code that must not block: authentication, subscriptions and event-driven controllers. Thread-safe. */
public final class AsyncKeyspaceClient {
    private final Keyspace keyspace;

    AsyncKeyspaceClient(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** See {@link Keyspace#measure}. */
    public CompletableFuture<Long> measure(List<KeyRange> ranges) {
        return keyspace.measure(ranges);
    }

    public CompletableFuture<Optional<KeyValue>> one(Bytes key, ReadLevel level) {
        return range(KeyRange.key(key), level).thenApply(all -> all.stream().findFirst());
    }

    public CompletableFuture<List<KeyValue>> range(KeyRange range, ReadLevel level) {
        return found(Operation.Range.of(range), level).thenApply(Found::keyValues);
    }

    public CompletableFuture<Found> found(Operation.Range range, ReadLevel level) {
        return keyspace.read(range, level).thenApply(Found::of);
    }

    /** Reads at most 128 keys at one revision. The list has null for a key that does not exist. */
    public CompletableFuture<List<@Nullable KeyValue>> keys(List<Bytes> keys, ReadLevel level) {
        return keyspace.read(KeyspaceClient.readEach(keys), level).thenApply(KeyspaceClient::firsts);
    }

    /** Runs a transaction that fits in one command of the log. */
    public CompletableFuture<Done> run(Operation.Txn txn) {
        return keyspace.write(new Command.Mutate(null, txn)).thenApply(Done::of);
    }
}
