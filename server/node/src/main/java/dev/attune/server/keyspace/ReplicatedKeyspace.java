package dev.attune.server.keyspace;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.http.RequestMemory;
import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.metrics.Histogram;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.server.membership.PeerCalls;
import dev.attune.server.state.NodeThreads;
import dev.attune.server.state.Quarantine;
import dev.attune.server.state.ReplicaMonitor;
import dev.attune.server.state.SpaceRule;
import dev.attune.server.state.StateHost;
import dev.attune.server.state.WatchLoop;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.Command;
import dev.attune.store.CommandCheck;
import dev.attune.store.CommandCodec;
import dev.attune.store.CommandResult;
import dev.attune.store.ResultCodec;
import dev.attune.store.ResultMeter;
import dev.attune.store.Store;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The keyspace on top of the replicated log. A write is validated, admitted, and then proposed here or forwarded to the
 * leader. It is retried only if it certainly had no effect, or if its request id makes it idempotent (G4). Reads run on
 * this node's state, after the barrier that their level requires.
 */
public final class ReplicatedKeyspace implements Keyspace {
    static final int COMMAND_BYTES_MAX = 4 << 20;
    private static final int KEY_BYTES_MAX = 4 << 10;
    private static final int IN_FLIGHT_MAX = 4096;

    private static final long WAIT_MILLIS_MAX = 10_000;
    private static final long READ_MILLIS_MAX = 5_000;
    private static final long RETRY_MILLIS = 10;
    private static final long START_RETRY_MILLIS = 1_000;

    private static final int ELEMENT_BYTES = 100;
    // Waiting for the barrier of such a read needs no other thread.
    private static final Operation ONE_KEY = Operation.Range.of(KeyRange.key(Bytes.utf8("a")));

    private final StateHost host;
    private final ReplicatedLog log;
    private final PeerCalls peers;
    private final WatchLoop watches;
    private final RevisionWaiters waiters;
    private final Executor readers;

    private final ScheduledExecutorService timer;
    private final Quarantine quarantine;
    private final SpaceRule space;
    private final ReplicaMonitor replica;
    private final SharedBarrier barrier;
    private final Histogram writeTimes = new Histogram();
    private final WriteAdmission admission;
    private final ReadAdmission reads;

    /** The rules that may refuse a write before it is proposed. */
    public record WriteRules(Quarantine quarantine, SpaceRule space, ReplicaMonitor replica) {}

    public ReplicatedKeyspace(
            StateHost host,
            ReplicatedLog log,
            PeerCalls peers,
            WatchLoop watches,
            RevisionWaiters waiters,
            NodeThreads threads,
            WriteRules rules) {
        this.host = host;
        this.log = log;
        this.peers = peers;
        this.watches = watches;
        this.waiters = waiters;
        this.readers = threads.readers();

        this.timer = threads.timer();
        this.quarantine = rules.quarantine();
        this.space = rules.space();
        this.replica = rules.replica();
        this.admission = new WriteAdmission(IN_FLIGHT_MAX, host.memory().writes());
        this.reads = new ReadAdmission(host, host.memory(), readers);
        this.barrier = new SharedBarrier(
                log::readBarrier,
                readers,
                replica.isReplica() ? ReplicaMonitor.TIMEOUT_MILLIS : SharedBarrier.TIMEOUT_MILLIS);
    }

    @Override
    public CompletableFuture<CommandResult> write(Command command) {
        byte[] encoded;
        boolean repeatable;
        try {
            RequestMemory.beforeWrite();
            quarantine.check();
            check(command);
            replica.requireLeader();
            encoded = CommandCodec.encode(command);
            if (encoded.length > COMMAND_BYTES_MAX)
                throw new AttuneException(
                        ErrorCode.TOO_LARGE,
                        "all that is written at once: " + encoded.length + " bytes (expected: <= " + COMMAND_BYTES_MAX
                                + ")");
            repeatable = command instanceof Command.Mutate mutate && mutate.requestId() != null;
        } catch (AttuneException e) {
            return CompletableFuture.failedFuture(e);
        }
        long begun = System.nanoTime();
        CompletableFuture<CommandResult> outcome = new CompletableFuture<>();
        Supplier<CompletableFuture<byte[]>> propose =
                () -> new Attempt(command, encoded, repeatable).start().thenCompose(answer -> {
                    writeTimes.record(System.nanoTime() - begun);
                    if (answer.length <= LargeWork.BYTES) return CompletableFuture.completedFuture(answer);
                    // The caller encodes a large result while it is still counted, and not on a thread of the log.
                    return CompletableFuture.supplyAsync(() -> outcome.complete(result(answer)), LargeWork::execute)
                            .thenApply(done -> answer);
                });
        int decodedBytes = command instanceof Command.Mutate mutate ? estimateElementBytes(mutate.operation()) : 0;
        admit(command, encoded.length + decodedBytes, MemoryBudget.JSON_WEIGHT, propose)
                .thenApply(answer -> outcome.isDone() || outcome.complete(result(answer)))
                .exceptionally(outcome::completeExceptionally);
        return outcome;
    }

    @Override
    public CompletableFuture<CommandResult> read(Operation operation, ReadLevel level) {

        return whenReadable(operation, level, false, () -> reads.read(operation))
                .thenCompose(read -> read);
    }

    @Override
    public CommandResult readBlocking(Operation operation, ReadLevel level) {
        if (level.linearizable() || level.minRevision() > host.revision())
            Futures.await(whenReadable(ONE_KEY, level, true, () -> true));
        else quarantine.check();
        return reads.readBlocking(operation);
    }

    @Override
    public CompletableFuture<Long> readRevision(ReadLevel level) {
        return whenReadable(ONE_KEY, level, true, host::revision);
    }

    @Override
    public CompletableFuture<CommandResult> readLimited(Operation operation, ReadLevel level, boolean paged) {
        return reads.readLimited(operation, paged, whenReadable(operation, level, true, () -> true));
    }

    @Override
    public CompletableFuture<Long> measure(List<KeyRange> ranges) {
        return CompletableFuture.supplyAsync(
                () -> {
                    ResultMeter size = ResultMeter.upTo(Long.MAX_VALUE);
                    for (KeyRange each : ranges) host.inspect(store -> store.measure(Operation.Range.of(each), size));
                    return size.bytes();
                },
                readers);
    }

    @Override
    public CompletableFuture<List<Long>> lastChanges(List<KeyRange> ranges, long revision) {
        return whenReadable(
                Operation.Range.of(KeyRange.all()),
                ReadLevel.atLeast(revision),
                false,
                () -> host.inspect(store -> ranges.stream()
                        .map(range -> store.lastChange(range, revision))
                        .toList()));
    }

    /** @param inline whether a linearizable read may complete on the calling thread, which can be an event loop */
    private <T> CompletableFuture<T> whenReadable(
            Operation operation, ReadLevel level, boolean inline, Supplier<T> read) {
        try {
            quarantine.check();
            if (level.linearizable()) {
                replica.requireLeader();
                CompletableFuture<Void> passed = barrier.pass();
                // Reading one key is faster than waking a thread. A larger read must not delay the others of its batch.
                boolean quick = ReadAdmission.isPointRead(operation) && (!passed.isDone() || inline);
                return passed.thenApplyAsync(done -> read.get(), quick ? Runnable::run : readers);
            }
            if (level.minRevision() > host.revision()) {
                return waiters.await(level.minRevision())
                        .orTimeout(READ_MILLIS_MAX, TimeUnit.MILLISECONDS)
                        .handle((done, failure) -> tooOld(failure, level.minRevision()))
                        .thenApplyAsync(done -> read.get(), readers);
            }
            return CompletableFuture.completedFuture(read.get());
        } catch (AttuneException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void requireCurrentFormat(String subject) {
        new FormatGate(new KeyspaceClient(this), log::status).require(subject);
    }

    @Override
    public Watch watch(WatchSpec spec, WatchSink sink) {
        WatchLoop.Handle watch = watches.open(spec, sink);
        if (spec.startRevision() > host.revision() + 1) confirmStart(watch);
        return watch;
    }

    /**
     * Checks a watch that starts at a future revision. A lagging node will reach it. If the whole cluster has not, it
     * was restored to an older state, and the watch fails like a read of that revision.
     */
    private void confirmStart(WatchLoop.Handle watch) {
        barrier.pass().whenComplete((done, failure) -> {
            if (failure == null) watch.upToDate();
            else if (!watch.closed())
                timer.schedule(() -> confirmStart(watch), START_RETRY_MILLIS, TimeUnit.MILLISECONDS);
        });
    }

    /** Proposes a command that another member forwarded. It is refused rather than forwarded again. */
    public CompletableFuture<byte[]> proposeHere(byte[] command) {
        quarantine.check();
        if (command.length > COMMAND_BYTES_MAX)
            throw new AttuneException(ErrorCode.TOO_LARGE, "command: " + command.length + " bytes");
        // Validated again, so that no member can append a command that this one would have refused.
        Command decoded = CommandCodec.decode(command);
        check(decoded);
        // A former leader must send the writer on, however full its own disk is.
        if (host.leading() || log.status().isLeader()) space.check(decoded);
        return admit(decoded, command.length, MemoryBudget.READ_WEIGHT, () -> log.propose(command));
    }

    /**
     * Counts a command and its result, and refuses one that would return too much, before it is proposed.
     *
     * @param weight the multiple of its size that a large result takes while it is encoded
     */
    private CompletableFuture<byte[]> admit(
            Command command, int bytes, int weight, Supplier<CompletableFuture<byte[]>> propose) {
        if (!(command instanceof Command.Mutate mutate) || !CommandCheck.readsKeys(mutate.operation()))
            return admission.run(bytes, propose);
        long smallBytes = host.inspect(store -> store.measure(mutate, LargeWork.BYTES));
        if (smallBytes <= LargeWork.BYTES) return admission.run(bytes + smallBytes, propose);
        // This node may lag, so it first tries to catch up.
        return admission.run(
                bytes + smallBytes,
                () -> ReadAdmission.awaitBriefly(barrier.pass())
                        .thenComposeAsync(
                                done -> host.memory().responses().during(measureLarge(mutate) * weight, propose),
                                readers));
    }

    private long measureLarge(Command.Mutate mutate) {
        // A node with a small heap could not encode the largest result that the store permits.
        long bytesMax = Math.min(Store.RESULT_BYTES_MAX, host.memory().readBytesMax() / 2);
        long bytes = host.inspect(store -> store.measure(mutate, bytesMax));
        if (bytes <= bytesMax) return bytes;
        throw new AttuneException(
                ErrorCode.TOO_LARGE,
                Keyspace.RESPONSE_TOO_LARGE + "this write would return or copy more than " + bytesMax
                        + " bytes of keys and values. Nothing was changed. Do not request previous values, or write fewer keys at once.");
    }

    public Histogram writeTimes() {
        return writeTimes;
    }

    public int inFlight() {
        return admission.count();
    }

    public long refused() {
        return admission.refused();
    }

    /** A pending write retains its decoded form, in which a short operation is many times larger. */
    private static int estimateElementBytes(Operation operation) {
        if (!(operation instanceof Operation.Txn txn)) return 0;
        int bytes = ELEMENT_BYTES * txn.compares().size();
        for (Operation each : txn.then()) bytes += ELEMENT_BYTES + estimateElementBytes(each);
        for (Operation each : txn.otherwise()) bytes += ELEMENT_BYTES + estimateElementBytes(each);
        return bytes;
    }

    private static void check(Command command) {
        if (!(command instanceof Command.Mutate mutate)) return;
        CommandCheck.check(mutate.operation());
        checkKeys(mutate.operation());
    }

    private static void checkKeys(Operation operation) {
        if (operation instanceof Operation.Put put) checkKey(put.key());
        else if (operation instanceof Operation.Delete delete) checkRange(delete.range());
        else if (operation instanceof Operation.Range range) checkRange(range.range());
        else if (operation instanceof Operation.Txn txn) {
            txn.compares().forEach(each -> checkRange(each.range()));
            txn.then().forEach(ReplicatedKeyspace::checkKeys);
            txn.otherwise().forEach(ReplicatedKeyspace::checkKeys);
        }
    }

    private static void checkRange(KeyRange range) {
        checkKey(range.start());
        checkKey(range.end());
    }

    private static void checkKey(Bytes key) {
        if (key.size() > KEY_BYTES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE, "key: " + key.size() + " bytes (expected: <= " + KEY_BYTES_MAX + ")");
    }

    private static CommandResult result(byte[] encoded) {
        CommandResult result = ResultCodec.decode(encoded);
        ErrorCode error = result.error();
        if (error != null) throw new AttuneException(error, result.message());
        return result;
    }

    private @Nullable Void tooOld(@Nullable Throwable failure, long wanted) {
        if (failure == null) return null;
        throw new AttuneException(
                ErrorCode.DEADLINE_EXCEEDED,
                "This node has revision " + host.revision() + " (wanted: " + wanted + ").",
                failure);
    }

    static Throwable unwrap(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) cause = cause.getCause();
        return cause;
    }

    /** One write with its retries, until it has an outcome or times out. */
    private final class Attempt {
        private final Command asked;
        private final byte[] command;
        private final boolean repeatable;
        private final long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS_MAX);
        private final CompletableFuture<byte[]> outcome = new CompletableFuture<>();
        // Once an attempt may have taken effect, a later definite failure does not make the outcome known.
        private boolean uncertain;

        Attempt(Command asked, byte[] command, boolean repeatable) {
            this.asked = asked;
            this.command = command;
            this.repeatable = repeatable;
        }

        CompletableFuture<byte[]> start() {
            attempt();
            return outcome;
        }

        private void attempt() {
            CompletableFuture<byte[]> tried;
            try {
                tried = once();
            } catch (AttuneException e) {
                tried = CompletableFuture.failedFuture(e);
            }
            tried.whenComplete((result, failure) -> {
                if (failure == null) outcome.complete(result);
                else failed(unwrap(failure));
            });
        }

        private CompletableFuture<byte[]> once() {
            LogStatus status = host.leading() ? null : log.status();
            if (status == null || status.isLeader()) {
                space.check(asked);
                return log.propose(command);
            }
            Optional<MemberId> leader = status.leader();
            if (leader.isEmpty()) throw new AttuneException(ErrorCode.UNAVAILABLE, "No leader is known.");
            return peers.write(leader.get(), command);
        }

        private void failed(Throwable failure) {
            if (failure instanceof TimeoutException) uncertain = true;
            ErrorCode code = failure instanceof AttuneException known ? known.code() : ErrorCode.OUTCOME_UNKNOWN;
            if (code == ErrorCode.OUTCOME_UNKNOWN) uncertain = true;
            boolean again = code == ErrorCode.NOT_LEADER
                    || code == ErrorCode.UNAVAILABLE
                    || (code == ErrorCode.OUTCOME_UNKNOWN && repeatable);
            if (again && System.nanoTime() - deadlineNanos < 0) {
                timer.schedule(this::attempt, RETRY_MILLIS, TimeUnit.MILLISECONDS);
                return;
            }
            if (uncertain)
                outcome.completeExceptionally(new AttuneException(
                        ErrorCode.OUTCOME_UNKNOWN, "The write may or may not have been applied.", failure));
            else outcome.completeExceptionally(failure);
        }
    }
}
