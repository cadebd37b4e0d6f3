package dev.attune.centre.keyspace;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Limits the stored size of records that services read as a whole. Writes are refused first, so that the list stays readable. */
public final class ListLimit {
    private static final long BYTES_MIN = 8 << 20;
    private static final int HEAP_DIVISOR = 18;

    private ListLimit() {}

    /** Returns the size of the largest list that this node reads. */
    public static long readableBytes() {
        return Math.max(BYTES_MIN, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }

    /**
     * Fails with {@code FAILED_PRECONDITION} if the write would enlarge a list that is full.
     *
     * @param name what the list holds, in the plural
     */
    public static CompletableFuture<Void> requireRoom(
            KeyspaceClient reads, String name, KeyRange list, Operation.Put put) {
        // The last quarter is for concurrent writes, and for those that are never refused.
        long limit = readableBytes() / 4 * 3;
        return reads.measure(List.of(list)).thenCompose(bytes -> {
            if (bytes < limit) return CompletableFuture.completedFuture(null);
            return reads.one(put.key(), ReadLevel.LINEARIZABLE).thenAccept(stored -> {
                if (stored.isPresent()
                        && stored.get().value().size() >= put.value().size()) return;
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "The stored " + name + " have reached " + limit
                                + " bytes (derived from ATTUNE_HEAP). Delete some of them, or raise the heap size.");
            });
        });
    }
}
