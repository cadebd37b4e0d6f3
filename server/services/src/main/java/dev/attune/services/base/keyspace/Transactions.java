package dev.attune.services.base.keyspace;

import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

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

    private <T> T run(ReadLevel firstLevel, boolean optimistic, Function<StoreView, T> code) {
        int mark = RequestWarnings.mark();
        StoreView firstView = new StoreView(store, firstLevel, System.nanoTime());
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            StoreView view = attempt == 1 ? firstView : firstView.forNextAttempt();
            try {
                T result = code.apply(view);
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
