package dev.attune.services.keyspace;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Runs read-modify-write code with optimistic concurrency. The code reads a {@link StoreView}, and commits with conditions on what it has read. If
 * another writer was faster, the code runs again on a new view, so it must have no other side effects. Thread-safe; blocks.
 */
public final class Transactions {
    private static final int ATTEMPTS_MAX = 128;

    private final KeyspaceClient store;
    // A follower can acknowledge a write before it has applied it.
    private final AtomicLong newestCommit = new AtomicLong();

    public Transactions(KeyspaceClient store) {
        this.store = store;
    }

    /**
     * Runs the code on the newest state of the cluster. Fails with {@code OVERLOADED} after too many conflicts with
     * other writers.
     */
    public <T> T run(Function<StoreView, T> code) {
        return run(ReadLevel.LINEARIZABLE, false, code);
    }

    /** Runs code whose conditions come from an earlier read, so that a retry cannot help. Fails with {@code CONFLICT} if they do not hold. */
    public <T> T runOnce(Function<StoreView, T> code) {
        try {
            return code.apply(new StoreView(store, ReadLevel.LINEARIZABLE, System.nanoTime()));
        } catch (StoreView.OutdatedException e) {
            throw new AttuneException(ErrorCode.CONFLICT, "Another writer changed the same data meanwhile.", e);
        }
    }

    /** Runs code that only reads, on a state that is at least this recent. */
    public <T> T read(ReadLevel level, Function<StoreView, T> code) {
        return run(level, false, code);
    }

    /**
     * Tries this node's state first, which saves a round trip to the majority. The conditions of the commit detect an outdated state. A refusal
     * has no such conditions, so it counts only when the newest state confirms it.
     */
    public <T> T runOptimistically(Function<StoreView, T> code) {
        return run(ReadLevel.atLeast(newestCommit.get()), true, code);
    }

    /**
     * The outcome of an attempt that has only read so far.
     *
     * @param result creates the result from the revision of the commit
     */
    public record Commit<T>(List<Compare> conditions, List<Operation> writes, LongFunction<T> result) {
        /** Commits in the attempt that the view belongs to. */
        public T runIn(StoreView view) {
            return result.apply(writes.isEmpty() ? view.revision() : view.commit(conditions, writes));
        }
    }

    /** An attempt that is planned, and that the caller commits when it chooses. */
    @FunctionalInterface
    public interface PendingCommit<T> {
        /**
         * Starts the commit; does not block. Completes with nothing if the attempt was refused, had a conflict, or
         * would have had to wait. Nothing was written then, and the caller must run the code in the ordinary way.
         */
        CompletableFuture<Optional<T>> start();
    }

    /** Plans the first attempt of {@link #runOptimistically}, and leaves its commit to the caller. */
    public <T> PendingCommit<T> tryWithoutWaiting(Function<StoreView, Commit<T>> code) {
        StoreView view = new StoreView(store, ReadLevel.atLeast(newestCommit.get()), System.nanoTime());
        view.forbidWaiting();
        Commit<T> commit;
        try {
            commit = code.apply(view);
            ListLimit.requireRoom(store, commit.writes());
        } catch (StoreView.OutdatedException | AttuneException e) {
            if (view.hasWritten() && e instanceof AttuneException) throw e;
            return withoutCommit(Optional.empty());
        }
        if (commit.writes().isEmpty()) return withoutCommit(Optional.of(commit.runIn(view)));
        Operation.Txn txn = new Operation.Txn(commit.conditions(), commit.writes(), List.of());
        if (!TxnWriter.fitsOneCommand(txn)) return withoutCommit(Optional.empty());
        return () -> store.async().run(txn).thenApply(done -> {
            if (!done.succeeded()) return Optional.empty();
            newestCommit.accumulateAndGet(done.revision(), Math::max);
            return Optional.of(commit.result().apply(done.revision()));
        });
    }

    private static <T> PendingCommit<T> withoutCommit(Optional<T> result) {
        return () -> CompletableFuture.completedFuture(result);
    }

    private <T> T run(ReadLevel firstLevel, boolean optimistic, Function<StoreView, T> code) {
        long startNanos = System.nanoTime();
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            StoreView view = new StoreView(store, attempt == 1 ? firstLevel : ReadLevel.LINEARIZABLE, startNanos);
            try {
                T result = code.apply(view);
                newestCommit.accumulateAndGet(view.committedRevision(), Math::max);
                return result;
            } catch (StoreView.OutdatedException e) {
                // The next attempt sees what the other writer did.
            } catch (AttuneException e) {
                if (!optimistic || attempt > 1 || view.hasWritten()) throw e;
            }
        }
        throw new AttuneException(
                ErrorCode.OVERLOADED, "Other writers changed the same data " + ATTEMPTS_MAX + " times meanwhile.");
    }
}
