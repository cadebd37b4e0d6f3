package dev.attune.services.base.keyspace;

import dev.attune.model.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Tracks the remaining TTL of leases, which is not in the log. Only the leader tracks it, and followers query the
 * leader. Granting and revoking are {@link Keyspace#write commands}.
 *
 * <p>Thread-safe. No method waits for I/O, but {@link #readKeys} and {@link #leases} take the store's read lock.
 * Futures fail with {@code LEASE_NOT_FOUND} for an unknown or expired lease, and with
 * {@code UNAVAILABLE} without a leader.
 */
public interface LeaseTracker {
    /** The minimum TTL of a lease. */
    long TTL_MILLIS_MIN = 1_000;

    /** Renews a lease, and completes with its TTL in milliseconds. */
    CompletableFuture<Long> keepAlive(long leaseId);

    /** Completes with a lease and its remaining TTL. */
    CompletableFuture<Lease> lease(long leaseId);

    /**
     * Passes the sorted keys of a lease, by this node's state, to {@code reader}, which must not retain the collection. Nothing is copied.
     * Throws {@code LEASE_NOT_FOUND}.
     */
    void readKeys(long leaseId, Consumer<Collection<Bytes>> reader);

    /** Completes with the ids of all leases in this node's state. */
    CompletableFuture<List<Long>> leases();

    /**
     * An active lease.
     *
     * @param ttlMillis the granted TTL
     * @param remainingMillis the remaining TTL, by the leader's monotonic clock
     */
    record Lease(long id, long ttlMillis, long remainingMillis) {}
}
