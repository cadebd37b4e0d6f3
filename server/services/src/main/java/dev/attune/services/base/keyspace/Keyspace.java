package dev.attune.services.base.keyspace;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The interface of this node's services to the store. Any node can serve any call. It checks no permissions, so
 * protocols must not use it directly.
 *
 * <p>Thread-safe; only {@link #readBlocking} blocks. Futures complete on a server thread and fail with
 * {@link dev.attune.model.AttuneException}; {@code OUTCOME_UNKNOWN} keeps its meaning across forwarding.
 */
public interface Keyspace {
    /** Starts the message of a {@code TOO_LARGE} error that is about the response, not the request. */
    String RESPONSE_TOO_LARGE = "response: ";

    /**
     * Replicates and applies a command; a follower forwards it to the leader. A refused command (a lease that does not
     * exist, a malformed transaction) fails with its code.
     */
    CompletableFuture<CommandResult> write(Command command);

    /** Runs a range, or a transaction that only reads, on this node's state. */
    CompletableFuture<CommandResult> read(Operation operation, ReadLevel level);

    /** Reads on the calling thread, which waits for the result. A node counts the result for the thread's request before it loads it. */
    default CommandResult readBlocking(Operation operation, ReadLevel level) {
        return Futures.await(read(operation, level));
    }

    /** Completes with this node's revision once it is as new as the level demands, possibly on the calling thread. */
    default CompletableFuture<Long> readRevision(ReadLevel level) {
        return read(Operation.Range.of(KeyRange.key(Bytes.utf8("a"))), level).thenApply(CommandResult::revision);
    }

    /**
     * Reads for a caller, within the node's memory budget if it has one. Fails with {@code TOO_LARGE} for a result above the limit of one
     * read, and with {@code OVERLOADED} while other responses use the memory.
     *
     * @param paged whether a range ends early with {@code more} set instead of failing with {@code TOO_LARGE}
     */
    default CompletableFuture<CommandResult> readLimited(Operation operation, ReadLevel level, boolean paged) {
        return read(operation, level);
    }

    /**
     * Returns for each range the newest revision up to {@code revision} that put or deleted one of its keys, or 0. Compaction removes
     * deletes. A keyspace without access to the store's index fails.
     */
    default CompletableFuture<List<Long>> lastChanges(List<KeyRange> ranges, long revision) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("lastChanges"));
    }

    /**
     * Blocks, and fails with {@code FAILED_PRECONDITION} while a member has an earlier release. Call it before writing data that the last
     * release would misread. A keyspace without members never fails.
     *
     * @param subject starts the message
     */
    default void requireCurrentFormat(String subject) {}

    /** Returns the size of the keys and values of these ranges in this node's state, without reading them; 0 without access to the store's index. */
    default CompletableFuture<Long> measure(List<KeyRange> ranges) {
        return CompletableFuture.completedFuture(0L);
    }

    /** Starts a watch on this node's state. The sink is called on a server thread. */
    Watch watch(WatchSpec spec, WatchSink sink);

    /** A running watch. */
    interface Watch extends AutoCloseable {
        /** Resumes delivery after the sink has refused a message. */
        void resume();

        /** Requests a progress message, which is sent once all earlier events are delivered. */
        void requestProgress();

        /** Closes the watch, and runs {@code freed} on any thread when the keyspace has removed it. */
        default void close(Runnable freed) {
            close();
            freed.run();
        }

        @Override
        void close();
    }
}
