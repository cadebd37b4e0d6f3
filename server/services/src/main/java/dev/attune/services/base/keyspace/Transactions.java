package dev.attune.services.base.keyspace;

import dev.attune.http.RequestMemory;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Runs read-modify-write code with optimistic concurrency. The code reads a {@link StoreView}, and commits with conditions on what it has read. If
 * another writer was faster, the code runs again on a new view, so it must have no other side effects. Only the last attempt leaves
 * {@link RequestWarnings}. Thread-safe; blocks.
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

    /** The rest of an attempt that has only read so far. */
    @FunctionalInterface
    public interface Commit<T> {
        /** Commits in the attempt that the view belongs to. */
        T runIn(StoreView view);
    }

    /**
     * A commit that is only one transaction, and therefore needs no thread.
     *
     * @param result creates the result from the revision of the commit
     */
    public record PlainCommit<T>(List<Compare> conditions, List<Operation> writes, LongFunction<T> result)
            implements Commit<T> {
        @Override
        public T runIn(StoreView view) {
            return result.apply(writes.isEmpty() ? view.revision() : view.commit(conditions, writes));
        }
    }

    /** An attempt that is planned, and that the caller commits when it chooses. */
    @FunctionalInterface
    public interface PendingCommit<T> {
        /** Starts the commit; does not block. Whatever has to wait, including further attempts, is passed to the worker. */
        CompletableFuture<T> start(Function<Supplier<T>, CompletableFuture<T>> worker);
    }

    /** Works like {@link #runOptimistically}, but only plans the first attempt on the caller's thread, without waiting for anybody. */
    public <T> PendingCommit<T> begin(Function<StoreView, Commit<T>> planner) {
        Function<StoreView, T> attempt = each -> planner.apply(each).runIn(each);
        int mark = RequestWarnings.mark();
        PendingCommit<T> again = worker -> worker.apply(() -> {
            RequestWarnings.discardSince(mark);
            return runOptimistically(attempt);
        });
        StoreView view = new StoreView(store, ReadLevel.atLeast(newestCommit.get()), System.nanoTime());
        try {
            Commit<T> commit = view.runWithoutWaiting(planner);
            if (commit instanceof PlainCommit<T> plain && !plain.writes().isEmpty()) {
                ListLimit.requireRoom(store, plain.writes());
                Operation.Txn txn = new Operation.Txn(plain.conditions(), plain.writes(), List.of());
                if (!TxnWriter.fitsOneCommand(txn)) return again;
                PendingCommit<T> planned = commitAsync(txn, plain.result(), again);
                return worker -> view.checkAssumption().thenCompose(holds -> (holds ? planned : again).start(worker));
            }
            // A large plan must stay within the request that has reserved its memory.
            if (RequestMemory.isLarge()) return again;
            return worker -> worker.apply(() -> run(view, mark, commit::runIn, true, attempt));
        } catch (StoreView.OutdatedException | AttuneException e) {
            if (view.hasWritten() && e instanceof AttuneException) throw e;
            return again;
        }
    }

    private <T> PendingCommit<T> commitAsync(Operation.Txn txn, LongFunction<T> result, PendingCommit<T> onConflict) {
        return worker -> store.async().run(txn).thenCompose(done -> {
            if (!done.succeeded()) return onConflict.start(worker);
            newestCommit.accumulateAndGet(done.revision(), Math::max);
            return CompletableFuture.completedFuture(result.apply(done.revision()));
        });
    }

    private <T> T run(ReadLevel firstLevel, boolean optimistic, Function<StoreView, T> code) {
        return run(new StoreView(store, firstLevel, System.nanoTime()), RequestWarnings.mark(), code, optimistic, code);
    }

    private <T> T run(
            StoreView firstView,
            int mark,
            Function<StoreView, T> first,
            boolean optimistic,
            Function<StoreView, T> later) {
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            StoreView view = attempt == 1 ? firstView : firstView.forNextAttempt();
            try {
                T result = (attempt == 1 ? first : later).apply(view);
                newestCommit.accumulateAndGet(view.committedRevision(), Math::max);
                return result;
            } catch (StoreView.OutdatedException e) {
                // The next attempt sees what the other writer did.
            } catch (AttuneException e) {
                if (!optimistic || attempt > 1 || view.hasWritten()) throw e;
            }
            RequestWarnings.discardSince(mark);
        }
        throw new AttuneException(
                ErrorCode.OVERLOADED, "Other writers changed the same data " + ATTEMPTS_MAX + " times meanwhile.");
    }
}
