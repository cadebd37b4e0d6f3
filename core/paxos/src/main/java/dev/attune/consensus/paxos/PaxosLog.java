package dev.attune.consensus.paxos;

import dev.attune.consensus.BufferSizes;
import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.MembershipChange;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.consensus.StateMachine;
import dev.attune.consensus.paxos.core.CoreOptions;
import dev.attune.consensus.paxos.core.Effects;
import dev.attune.consensus.paxos.core.Fact;
import dev.attune.consensus.paxos.core.Input;
import dev.attune.consensus.paxos.core.PaxosCore;
import dev.attune.consensus.paxos.core.PaxosRole;
import dev.attune.consensus.paxos.message.Message;
import dev.attune.consensus.paxos.message.MessageCodec;
import dev.attune.consensus.paxos.quorum.Configuration;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.wire.MalformedException;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.storage.log.DurableLog;
import dev.attune.storage.log.LogOptions;
import dev.attune.storage.snapshot.SnapshotHeader;
import dev.attune.storage.snapshot.SnapshotPace;
import dev.attune.transport.PeerTransport;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of a Multi-Paxos group. It connects the pure core to threads, the disk and the network.
 *
 * <p>Three threads form a pipeline. One steps the core, one writes the log and sends the messages that wait for those
 * writes, and one applies entries. A failed write stops the member (G6). The state never contains an entry that this
 * member's log could still lose.
 */
public final class PaxosLog implements ReplicatedLog {
    /** The peer transport's service that carries Paxos. */
    public static final int SERVICE = 3;

    private static final Logger LOG = LoggerFactory.getLogger(PaxosLog.class);
    private static final int EXCHANGE_THREADS = 2;
    private static final int SNAPSHOTS_KEPT = 2;
    // Beyond this limit, messages are dropped, as if the network had lost them.
    private static final int INBOX_MAX = 1 << 16;

    private final PaxosOptions options;
    private final MemberStorage storage;
    private final PeerTransport transport;
    private final BiConsumer<String, Throwable> onFatal;
    private final boolean witness;
    private final PaxosCore core;
    private final ApplyLoop applies;
    private final DiskLoop disk;
    private final CoreLoop loop;
    private final Exchange exchange;
    private final ExecutorService background;
    private final ExecutorService snapshots;
    private final PendingRequests requests = new PendingRequests();
    private final AtomicBoolean snapshotRequested = new AtomicBoolean();
    private final SnapshotPace pace;
    private final AtomicBoolean failed = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile View view;
    // The round this member leads in, as reported to the state machine. Only the core thread uses it.
    private long leadingRound;

    /** The core's state as other threads see it. */
    private record View(
            PaxosRole role,
            Optional<MemberId> leader,
            long round,
            long chosen,
            boolean damaged,
            Configuration members) {}

    private PaxosLog(
            PaxosOptions options,
            MemberStorage storage,
            StateMachine machine,
            PeerTransport transport,
            BiConsumer<String, Throwable> onFatal)
            throws IOException {
        this.options = options;
        this.storage = storage;
        this.transport = transport;
        this.onFatal = onFatal;
        this.witness = machine instanceof NoState;
        String name = "attune-paxos-" + options.self() + "-";
        SecureRandom random = new SecureRandom();
        MemberStorage.Start start = storage.recover(options.initial(), random.nextLong());
        String mismatch = findRoleMismatch(start.recovered().configuration());
        if (mismatch != null) throw new IOException(mismatch);
        CoreOptions coreOptions = createCoreOptions(options);
        this.core = new PaxosCore(coreOptions, start.recovered(), new SplittableRandom(random.nextLong()));
        this.view = captureView();
        this.background = Executors.newFixedThreadPool(EXCHANGE_THREADS, threads(name + "exchange"));
        this.snapshots = Executors.newSingleThreadExecutor(threads(name + "snapshot"));
        this.pace = new SnapshotPace(options.snapshotEntries(), options.snapshotBytes(), machine::stateBytes);
        this.applies = new ApplyLoop(name + "apply", machine, new Applied());
        this.disk = new DiskLoop(name + "log", storage, this::send, new Written());
        this.loop = new CoreLoop(
                name + "core", core, coreOptions.heartbeatMillis(), this::send, disk, applies, new Stepped());
        this.exchange = new Exchange(
                options,
                storage,
                transport,
                applies::applied,
                background,
                this::installSnapshot,
                witness ? (slot, members) -> loop.submit(new Input.SnapshotSkipped(slot, members)) : null);
        applies.recover(storage, start);
    }

    /**
     * Opens the member's files in {@link PaxosOptions#directory()}, restores the state machine from them and starts the
     * member. A member with corrupt files follows without voting until the others have sent it everything that it may
     * have helped to decide.
     *
     * @param onFatal called once, on its own thread, if the member cannot continue, for example after a failed fsync
     *     (G6); the process should then exit
     * @throws IOException if the files cannot be opened, or are corrupt and there is no other voter to recover from
     */
    public static PaxosLog start(
            PaxosOptions options, StateMachine machine, PeerTransport transport, BiConsumer<String, Throwable> onFatal)
            throws IOException {
        return start(options, LogOptions.defaults(), machine, transport, onFatal);
    }

    /** Starts a member with custom settings for the log on disk. */
    public static PaxosLog start(
            PaxosOptions options,
            LogOptions disk,
            StateMachine machine,
            PeerTransport transport,
            BiConsumer<String, Throwable> onFatal)
            throws IOException {
        return start(options, MemberStorage.open(options, disk), machine, transport, onFatal);
    }

    /**
     * Starts a witness, which votes but stores no state. It applies nothing and serves no reads.
     *
     * @throws IOException also if the group's configuration lists this member as one that stores state
     */
    public static PaxosLog startWitness(
            PaxosOptions options, PeerTransport transport, BiConsumer<String, Throwable> onFatal) throws IOException {
        return start(options, new NoState(), transport, onFatal);
    }

    /** Starts a member on open storage. Closing the member closes the storage. */
    static PaxosLog start(
            PaxosOptions options,
            MemberStorage storage,
            StateMachine machine,
            PeerTransport transport,
            BiConsumer<String, Throwable> onFatal)
            throws IOException {
        PaxosLog log;
        try {
            log = new PaxosLog(options, storage, machine, transport, onFatal);
        } catch (IOException | RuntimeException e) {
            storage.close();
            throw e;
        }
        log.applies.start();
        log.disk.start();
        log.loop.start();
        transport.serve(SERVICE, log::handle);
        transport.onDisconnect(member -> log.loop.submit(new Input.Disconnected(member)));
        return log;
    }

    /**
     * Returns an error message if the configuration and this member disagree on whether it is a witness; otherwise
     * null.
     */
    private @Nullable String findRoleMismatch(Configuration members) {
        MemberId self = options.self();
        if (!members.contains(self) || members.isWitness(self) == witness) return null;
        return witness
                ? "member " + self + " keeps the state of its group and cannot be started as a witness; to make it one,"
                        + " remove it, and let another name join as a witness"
                : "member " + self + " is a witness of its group, which keeps no state; start it as one";
    }

    private View captureView() {
        return new View(
                core.role(),
                core.leader(),
                core.promised().round(),
                core.chosen(),
                core.damaged(),
                core.configuration());
    }

    private void send(Effects.Outgoing outgoing) {
        if (!failed.get()) transport.send(outgoing.to(), SERVICE, MessageCodec.encode(outgoing.message()));
    }

    private CompletableFuture<byte[]> handle(MemberId from, byte[] bytes) {
        try {
            boolean full = storage.lowOnSpace();
            if (bytes.length > 0 && bytes[0] >= Exchange.OFFER && bytes[0] <= Exchange.BASE)
                return full && bytes[0] == Exchange.OFFER ? noSpace() : exchange.handle(from, bytes);
            Message message =
                    PeerMessageValidator.check(from, MessageCodec.decode(bytes), options.self(), view.round());
            Message heard = full || applies.isBacklogFull() ? message.withoutEntries() : message;
            if (heard != null && loop.waiting() < INBOX_MAX && !stopped()) loop.submit(new Input.Received(from, heard));
            return CompletableFuture.completedFuture(new byte[0]);
        } catch (MalformedException e) {
            return CompletableFuture.failedFuture(new AttuneException(ErrorCode.INVALID_ARGUMENT, "paxos message", e));
        }
    }

    private boolean stopped() {
        return failed.get() || closed.get();
    }

    private static <T> CompletableFuture<T> refused(ErrorCode code, String message) {
        return CompletableFuture.failedFuture(new AttuneException(code, message));
    }

    private <T> CompletableFuture<T> noSpace() {
        return refused(ErrorCode.NO_SPACE, "the disk of member " + options.self() + " is full");
    }

    private CompletableFuture<Long> refusedAsWitness() {
        return refused(ErrorCode.FAILED_PRECONDITION, "member " + options.self() + " is a witness and keeps no state");
    }

    @Override
    public CompletableFuture<byte[]> propose(byte[] command) {
        if (command.length > options.commandBytesMax())
            return refused(
                    ErrorCode.TOO_LARGE,
                    "command: " + command.length + " bytes (expected: <= " + options.commandBytesMax() + ")");
        if (stopped()) return refused(ErrorCode.UNAVAILABLE, "this member has stopped");
        if (view.role() != PaxosRole.LEADER)
            return refused(ErrorCode.NOT_LEADER, "member " + options.self() + " does not lead");
        if (storage.lowOnSpace()) return noSpace();
        long id = requests.newId();
        CompletableFuture<byte[]> result = requests.proposal(id, options.proposalsMax());
        if (result == null) return refused(ErrorCode.OVERLOADED, "proposals in progress: " + options.proposalsMax());
        loop.submit(new Input.Proposed(List.of(new Input.Proposal(id, command))));
        if (stopped()) requests.failAll();
        return result;
    }

    @Override
    public CompletableFuture<Long> readBarrier() {
        if (stopped()) return refused(ErrorCode.UNAVAILABLE, "this member has stopped");
        if (witness) return refusedAsWitness();
        long id = requests.newId();
        CompletableFuture<Long> result = requests.read(id);
        loop.submit(new Input.ReadRequested(id));
        if (stopped()) requests.failAll();
        long patience = 4 * options.electionTimeout().toMillis();
        return result.copy().orTimeout(patience, TimeUnit.MILLISECONDS).exceptionally(failure -> {
            requests.takeRead(id);
            throw failure instanceof AttuneException known
                    ? known
                    : new AttuneException(ErrorCode.UNAVAILABLE, "no quorum confirmed the read in time", failure);
        });
    }

    @Override
    public LogStatus status() {
        View now = view;
        DurableLog.Bounds bounds = storage.bounds();
        long applied = applies.applied();
        return new LogStatus(
                options.self(),
                role(now),
                now.leader(),
                now.round(),
                bounds.first(),
                bounds.last(),
                Math.max(applied, now.chosen()),
                applied,
                now.members().membership());
    }

    private LogStatus.Role role(View now) {
        if (stopped()) return LogStatus.Role.FAILED;
        if (now.damaged()) return LogStatus.Role.REPAIRING;
        if (witness) return LogStatus.Role.WITNESS;
        return switch (now.role()) {
            case LEADER -> LogStatus.Role.LEADER;
            case PROBING, PREPARING -> LogStatus.Role.CANDIDATE;
            case FOLLOWER ->
                now.members().learners().contains(options.self()) ? LogStatus.Role.LEARNER : LogStatus.Role.FOLLOWER;
        };
    }

    @Override
    public CompletableFuture<Void> changeMembership(MembershipChange change) {
        if (stopped()) return refused(ErrorCode.UNAVAILABLE, "this member has stopped");
        long id = requests.newId();
        CompletableFuture<Void> result = requests.other(id);
        loop.submit(new Input.ChangeRequested(id, change));
        return result;
    }

    @Override
    public CompletableFuture<Void> transferLeadership(MemberId to) {
        if (stopped()) return refused(ErrorCode.UNAVAILABLE, "this member has stopped");
        if (to.equals(options.self()) && view.role() == PaxosRole.LEADER)
            return CompletableFuture.completedFuture(null);
        long id = requests.newId();
        CompletableFuture<Void> result = requests.other(id);
        loop.submit(new Input.TransferRequested(id, to));
        return result;
    }

    @Override
    public CompletableFuture<Long> snapshot() {
        if (stopped()) return refused(ErrorCode.UNAVAILABLE, "this member has stopped");
        if (witness) return refusedAsWitness();
        if (storage.lowOnSpace()) return noSpace();
        CompletableFuture<Long> result = new CompletableFuture<>();
        applies.freeze(result, frozen -> {
            try {
                snapshots.execute(() -> write(frozen, result));
            } catch (RejectedExecutionException e) {
                frozen.view().close();
                result.completeExceptionally(new AttuneException(ErrorCode.UNAVAILABLE, "this member has stopped"));
            }
        });
        return result;
    }

    private void write(ApplyLoop.Frozen frozen, CompletableFuture<Long> result) {
        try (StateMachine.Frozen state = frozen.view()) {
            long index = state.index();
            List<Long> present = storage.snapshots().list();
            long newest = present.isEmpty() ? 0 : present.get(0);
            if (index > newest) {
                DiskRoom room = DiskRoom.at(options.directory());
                storage.snapshots().write(new SnapshotHeader(options.group(), index, frozen.round()), out -> {
                    MemberStorage.configuration(frozen.configuration(), out);
                    state.writeTo(room.sparing(out));
                });
                storage.snapshots().prune(SNAPSHOTS_KEPT);
                // Retain the entries between the last two snapshots, for followers that lag slightly.
                loop.submit(new Input.SnapshotTaken(index, newest));
            } else {
                // Nothing was applied since the last snapshot, so compact the log up to it.
                loop.submit(new Input.SnapshotTaken(newest, newest));
            }
            result.complete(index);
        } catch (IOException | RuntimeException e) {
            // Only the log's compaction is delayed, until the next snapshot.
            result.completeExceptionally(new AttuneException(ErrorCode.INTERNAL, "snapshot: " + e.getMessage(), e));
        }
    }

    private static ThreadFactory threads(String name) {
        return work -> {
            Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    private void installSnapshot(long index) {
        applies.restore(storage, index, configuration -> {
            if (configuration != null) loop.submit(new Input.SnapshotInstalled(index, configuration));
        });
    }

    /** Reports the first failure on a new thread. The core's messages are no longer sent afterwards. */
    private void fail(String reason, Throwable cause) {
        if (closed.get() || !failed.compareAndSet(false, true)) return;
        loop.abandon();
        requests.failAll();
        Thread reporter = new Thread(() -> onFatal.accept(reason, cause), "attune-paxos-fatal");
        reporter.setDaemon(true);
        reporter.start();
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) return;
        try {
            if (!failed.get()) loop.submit(new Input.Resigned());
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            while (!failed.get() && loop.waiting() > 0 && System.nanoTime() < deadline) TimeUnit.MILLISECONDS.sleep(1);
            loop.stop();
            boolean written = disk.stop();
            applies.stop();
            // The snapshot writer reads the state's file, which an interrupt would close.
            snapshots.shutdown();
            background.shutdownNow();
            background.awaitTermination(5, TimeUnit.SECONDS);
            snapshots.awaitTermination(30, TimeUnit.SECONDS);
            requests.failAll();
            if (written) storage.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.error("event=close-failed reason=\"{}\"", e.toString());
        }
    }

    /** Handles the events of the apply thread. */
    private final class Applied implements ApplyLoop.Listener {
        @Override
        public void result(long proposal, byte[] result) {
            requests.result(proposal, result);
        }

        @Override
        public void applied(long entriesSinceSnapshot, long bytesSinceSnapshot) {
            if (witness || !pace.due(entriesSinceSnapshot, bytesSinceSnapshot)) return;
            if (!snapshotRequested.compareAndSet(false, true)) return;
            snapshot().whenComplete((index, failure) -> snapshotRequested.set(false));
        }

        @Override
        public void failed(String reason, Throwable cause) {
            fail(reason, cause);
        }
    }

    /** Handles the events of the log writer. */
    private final class Written implements DiskLoop.Listener {
        @Override
        public void persisted(long step) {
            loop.submit(new Input.Persisted(step));
        }

        @Override
        public void failed(String reason, Throwable cause) {
            fail(reason, cause);
        }
    }

    /** Handles the events of the core's thread. */
    private final class Stepped implements CoreLoop.Listener {
        @Override
        public void fact(Fact fact) {
            // A listener may read the status or propose at once.
            stepped();
            if (fact instanceof Fact.RoleChanged) leadership();
            else if (fact instanceof Fact.ConfigurationChanged changed) configured(changed);
            else if (fact instanceof Fact.CatchUpWanted wanted) exchange.catchUp(wanted.peer(), wanted.from());
            else if (fact instanceof Fact.ReadReady ready) applies.whenApplied(ready.slot(), () -> answer(ready));
            else requests.settle(fact);
        }

        private void configured(Fact.ConfigurationChanged changed) {
            String mismatch = findRoleMismatch(changed.configuration());
            if (mismatch != null)
                PaxosLog.this.fail("it was added as another kind of member", new IOException(mismatch));
            applies.configuration(changed.slot(), changed.configuration());
        }

        private void leadership() {
            long round = core.leads() ? core.promised().round() : 0;
            if (round == leadingRound) return;
            if (leadingRound != 0) applies.leadership(false, leadingRound);
            if (round != 0) applies.leadership(true, round);
            leadingRound = round;
        }

        private void answer(Fact.ReadReady ready) {
            CompletableFuture<Long> read = requests.takeRead(ready.id());
            if (read != null) read.complete(ready.slot());
        }

        @Override
        public void stepped() {
            View next = captureView();
            if (!next.equals(view)) view = next;
        }

        @Override
        public void failed(String reason, Throwable cause) {
            fail(reason, cause);
        }
    }

    private static CoreOptions createCoreOptions(PaxosOptions options) {
        CoreOptions usual =
                CoreOptions.of(options.self(), options.electionTimeout().toMillis());
        return usual.withBytes(
                BufferSizes.scaleToHeap((int) usual.windowBytes()), BufferSizes.scaleToHeap((int) usual.cacheBytes()));
    }
}
