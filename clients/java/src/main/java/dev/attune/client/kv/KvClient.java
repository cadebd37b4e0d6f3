package dev.attune.client.kv;

import dev.attune.client.session.RequestIds;
import dev.attune.client.session.Session;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ServerFrame;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Reads, writes and watches raw keys. Every call is asynchronous; {@link #blocking()} offers the blocking form.
 *
 * <p>A write is retried until it gets a response or times out, and is applied at most once. {@link #write} returns one
 * of three outcomes: applied, failed or unknown. The other methods fail with {@link AttuneException}, or with
 * {@link UnknownOutcomeException} if the outcome is unknown.
 *
 * <p>Futures complete on the connection's thread, so stages chained without an executor must not block. Thread-safe.
 */
public final class KvClient {
    private final Session session;
    private final RequestIds ids;
    private final Executor listeners;
    private final LongSupplier randomIds;
    private final long timeoutNanos;

    /**
     * Internal: use {@code AttuneClient.kv()}.
     *
     * @param listeners runs watch listeners one at a time
     * @param randomIds generates lease ids
     */
    @SuppressWarnings("exports")
    public KvClient(Session session, RequestIds ids, Executor listeners, LongSupplier randomIds, Duration timeout) {
        this.session = session;
        this.ids = ids;
        this.listeners = listeners;
        this.randomIds = randomIds;
        this.timeoutNanos = timeout.toNanos();
    }

    /** Returns a view of this client with a different call timeout. */
    public KvClient withTimeout(Duration timeout) {
        return new KvClient(session, ids, listeners, randomIds, timeout);
    }

    /** Returns the blocking form of this client. */
    public BlockingKv blocking() {
        return new BlockingKv(this);
    }

    /** Executes a put, delete or transaction. The future never fails: the outcome reports what happened. */
    public CompletableFuture<WriteOutcome> write(Operation operation) {
        return session.submit(new WriteCall(ids, operation, timeoutNanos));
    }

    /** Sets a key and returns the revision of the change. */
    public CompletableFuture<Long> put(Bytes key, Bytes value) {
        return write(Operation.Put.of(key, value))
                .thenApply(outcome -> outcome.orThrow().revision());
    }

    /** Deletes a key. The result is 1 if the key existed, and 0 otherwise. */
    public CompletableFuture<Long> delete(Bytes key) {
        return delete(KeyRange.key(key));
    }

    /** Deletes every key in a range and returns the number of deleted keys. */
    public CompletableFuture<Long> delete(KeyRange range) {
        return write(new Operation.Delete(range, false))
                .thenApply(outcome ->
                        resultOf(outcome, OperationResult.Delete.class).deleted());
    }

    /** Reads the current value of a key. The result is empty if the key does not exist. */
    public CompletableFuture<Optional<KeyValue>> get(Bytes key) {
        return range(Operation.Range.of(KeyRange.key(key)))
                .thenApply(read -> read.keyValues().stream().findFirst());
    }

    /** Reads a range of keys linearizably: the read sees every write acknowledged before it began. */
    public CompletableFuture<ReadResult> range(Operation.Range range) {
        return range(range, ReadMode.LINEARIZABLE);
    }

    /** Reads a range of keys with the consistency of {@code mode}. */
    public CompletableFuture<ReadResult> range(Operation.Range range, ReadMode mode) {
        return session.submit(new ReadCall(range, mode, timeoutNanos)).thenApply(KvClient::readResult);
    }

    private static ReadResult readResult(ServerFrame.Result result) {
        if (result.result() instanceof OperationResult.Range range) return new ReadResult(result.revision(), range);
        throw new AttuneException(ErrorCode.INTERNAL, "unexpected answer to a read: " + result.result());
    }

    /** Runs a transaction. */
    public CompletableFuture<TxnResult> txn(Operation.Txn txn) {
        return write(txn).thenApply(outcome -> {
            OperationResult.Txn result = resultOf(outcome, OperationResult.Txn.class);
            return new TxnResult(outcome.orThrow().revision(), result.succeeded(), result.results());
        });
    }

    /**
     * Sets the key if it was last modified at {@code modRevision}. A revision of 0 requires that the key does not
     * exist.
     *
     * @return whether the key was set, and at which revision
     */
    public CompletableFuture<TxnResult> compareAndSet(Bytes key, long modRevision, Bytes value) {
        return txn(new Operation.Txn(
                List.of(Compare.modRevisionIs(key, modRevision)), List.of(Operation.Put.of(key, value)), List.of()));
    }

    /** Compacts the history before {@code revision}. */
    public CompletableFuture<WriteOutcome> compact(long revision) {
        return session.submit(
                new ControlCall(id -> new ClientFrame.Compact(id, revision), ErrorCode.COMPACTED, timeoutNanos));
    }

    /** Grants a lease and returns its id. The lease expires unless it is renewed within {@code ttl}. */
    public CompletableFuture<Long> grantLease(Duration ttl) {
        long leaseId = randomIds.getAsLong() & Long.MAX_VALUE | 1;
        return session.submit(new ControlCall(
                        id -> new ClientFrame.GrantLease(id, leaseId, ttl.toMillis()),
                        ErrorCode.ALREADY_EXISTS,
                        timeoutNanos))
                .thenApply(outcome -> {
                    outcome.orThrow();
                    return leaseId;
                });
    }

    /**
     * Grants a lease and renews it in the background until it is closed or lost. The keys of the lease are deleted when
     * the lease expires or is revoked. Use a TTL of at least a few seconds.
     */
    public CompletableFuture<HeldLease> holdLease(Duration ttl) {
        long sent = session.nanoTime();
        return grantLease(ttl).thenApply(id -> {
            HeldLease held = new HeldLease(session, this, id, ttl, sent);
            held.startRenewing();
            return held;
        });
    }

    /** Revokes a lease and deletes its keys. */
    public CompletableFuture<WriteOutcome> revokeLease(long leaseId) {
        return session.submit(new ControlCall(
                id -> new ClientFrame.RevokeLease(id, leaseId), ErrorCode.LEASE_NOT_FOUND, timeoutNanos));
    }

    /** Renews a lease. */
    public CompletableFuture<WriteOutcome> keepAlive(long leaseId) {
        return session.submit(new ControlCall(id -> new ClientFrame.KeepAlive(id, leaseId), null, timeoutNanos));
    }

    /**
     * Watches a range of keys from {@code startRevision}, or from now if that is 0. No event is missed or repeated
     * across reconnections. The watch runs until it is closed or {@link WatchListener#ended} is called.
     */
    public Watch watch(KeyRange range, long startRevision, WatchListener listener) {
        return watch(range, startRevision, WatchOptions.ALL, listener);
    }

    /** Watches a range of keys and delivers the events that {@code options} selects. */
    public Watch watch(KeyRange range, long startRevision, WatchOptions options, WatchListener listener) {
        ClientFrame.Wants wants = new ClientFrame.Wants(options.previous(), options.puts(), options.deletes(), true, 0);
        return watch(range, startRevision, wants, listener);
    }

    /** Watches a range of keys with the options of the session protocol. Prefer {@link WatchOptions}. */
    public Watch watch(KeyRange range, long startRevision, ClientFrame.Wants wants, WatchListener listener) {
        Watch watch = new Watch(session, range, wants, listener, listeners);
        if (startRevision > 0) {
            watch.start(startRevision);
            return watch;
        }
        // Read the current revision first. Otherwise a disconnect before the first event could lose events.
        range(Operation.Range.of(KeyRange.key(range.start())).withView(Operation.View.COUNT_ONLY))
                .whenComplete((read, error) -> {
                    if (error == null) watch.start(read.revision() + 1);
                    else watch.failed(error);
                });
        return watch;
    }

    private static <R extends OperationResult> R resultOf(WriteOutcome outcome, Class<R> kind) {
        OperationResult result = outcome.orThrow().result();
        if (kind.isInstance(result)) return kind.cast(result);
        if (result == null)
            throw new AttuneException(
                    ErrorCode.ALREADY_APPLIED, "the write was carried out, but its result is no longer kept");
        throw new AttuneException(
                ErrorCode.INTERNAL, "unexpected answer: " + result + " (expected: " + kind.getSimpleName() + ")");
    }
}
