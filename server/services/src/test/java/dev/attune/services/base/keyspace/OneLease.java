package dev.attune.services.base.keyspace;

import dev.attune.model.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The same lease whoever asks, with some keys. */
public final class OneLease implements LeaseTracker {
    private final List<Bytes> keys;

    public OneLease(Bytes... keys) {
        this.keys = List.of(keys);
    }

    @Override
    public CompletableFuture<Long> keepAlive(long leaseId) {
        return CompletableFuture.completedFuture(5_000L);
    }

    @Override
    public CompletableFuture<Lease> lease(long leaseId) {
        return CompletableFuture.completedFuture(new Lease(leaseId, 5_000, 4_000));
    }

    @Override
    public void readKeys(long leaseId, Consumer<Collection<Bytes>> reader) {
        reader.accept(keys);
    }

    @Override
    public CompletableFuture<List<Long>> leases() {
        return CompletableFuture.completedFuture(List.of(7L));
    }
}
