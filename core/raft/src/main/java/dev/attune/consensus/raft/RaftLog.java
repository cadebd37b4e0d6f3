package dev.attune.consensus.raft;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import com.alipay.sofa.jraft.util.concurrent.FixedThreadsExecutorGroup;
import com.google.protobuf.DescriptorProtos;
import dev.attune.consensus.ApplyBacklog;
import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.consensus.MembershipChange;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.consensus.StateMachine;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.storage.log.DurableLog;
import dev.attune.storage.log.FileDurableLog;
import dev.attune.storage.log.LogOptions;
import dev.attune.storage.snapshot.DamagedSnapshotException;
import dev.attune.storage.snapshot.SnapshotPace;
import dev.attune.transport.PeerTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One member of a Raft group: SOFAJRaft with our durable log, our transport and our settings.
 *
 * <p>Safety depends on the library's Raft (terms, pre-vote, joint membership, ReadIndex) and on three rules that this
 * module enforces: entries and votes are fsynced before anything is derived from them (G5), a failed write stops the
 * member (G6), and reads are confirmed by a quorum, never by a clock (G3).
 */
public final class RaftLog implements ReplicatedLog {
    private static final int SNAPSHOT_TRIES = 100;
    private static final long SNAPSHOT_RETRY_MILLIS = 10;
    /** The peer transport's service that carries Raft. */
    public static final int SERVICE = 1;

    static final String LOG_DIRECTORY = "log";

    private static final int SEND_THREADS = 2;
    private static final int SERVE_THREADS = 4;
    private static final int SEND_QUEUE = 1 << 14;
    private static final long TRANSFER_POLL_MILLIS = 5;

    private final RaftOptions options;
    private final MemberFiles files;
    private final DurableLogStorage storage;
    private final DurableMetaStorage meta;
    private final MachineAdapter adapter;
    private final ObservableNode node;
    private final ApplyBacklog backlog = new ApplyBacklog();
    private final RaftService service;
    private final ReadBarriers barriers;
    private final Acknowledgements acknowledgements;
    private final CommitNotices notices;
    private final MembershipSteps membershipSteps;
    private final ElectionHint hint;
    private final FixedThreadsExecutorGroup senders;
    private final ExecutorService servers;
    private final ExecutorService snapshots;
    private final ScheduledExecutorService timer;
    private final AtomicInteger proposals = new AtomicInteger();
    private final AtomicBoolean snapshotRequested = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicReference<@Nullable Throwable> startFailure = new AtomicReference<>();
    private volatile boolean starting = true;

    private RaftLog(
            RaftOptions given, DurableLog log, StateMachine machine, PeerTransport transport, FatalHandler onFatal)
            throws IOException {
        this.options = given.withInitial(FirstVoters.of(log, given.initial()));
        String name = "attune-raft-" + options.self() + "-";
        this.files = new MemberFiles(log, onFatal);
        this.storage = new DurableLogStorage(files, backlog, this::startElectionTimerIfVoter);
        this.meta = new DurableMetaStorage(files);
        this.senders = DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(
                SEND_THREADS, name + "send", SEND_QUEUE, true);
        this.servers = Executors.newFixedThreadPool(SERVE_THREADS, threads(name + "serve"));
        this.snapshots = Executors.newSingleThreadExecutor(threads(name + "snapshot"));
        this.timer = Executors.newSingleThreadScheduledExecutor(threads(name + "timer"));
        SnapshotPace pace = new SnapshotPace(options.snapshotEntries(), options.snapshotBytes(), machine::stateBytes);
        this.adapter = new MachineAdapter(options.group(), machine, snapshots, pace, new Events());
        this.node = new ObservableNode(options.group(), options.self());
        this.service = new RaftService(
                options.group(), options.self(), meta::getTerm, files::lowOnSpace, this::isBacklogFull, servers);
        this.barriers = new ReadBarriers(node, options.electionTimeout().multipliedBy(2));
        this.acknowledgements = new Acknowledgements(
                () -> Math.max(adapter.applied(), node.observe().committedIndex()),
                meta::getTerm,
                (to, heartbeat) -> transport.send(to, SERVICE, RaftMessages.encode(heartbeat)));
        this.notices = new CommitNotices(() -> proposals.get() == 0, acknowledgements::announceCommit, timer);
        this.membershipSteps = new MembershipSteps(node, timer);
        PeerNodeOptions settings = NodeSettings.of(
                options, transport, this::acknowledged, new StorageFactory(storage, meta), adapter, senders);
        this.hint = new ElectionHint(node, settings, timer);
        NodeManager.getInstance().addAddress(Peers.endpoint(options.self()));
        boolean started = node.init(settings);
        starting = false;
        Throwable failure = startFailure.get();
        if (!started || failure != null) {
            close();
            if (failure instanceof DamagedSnapshotException damage) throw damage;
            long first = storage.bounds().first();
            if (failure == null && first > 1 && adapter.snapshotIndex() == 0)
                throw new DamagedSnapshotException(
                        "the snapshot before entry " + first + " is missing or cannot be read");
            throw new IOException("raft: the member did not start", failure);
        }
        service.attach(node);
        transport.serve(SERVICE, service);
        transport.onDisconnect(this::disconnected);
    }

    /** Initializes the library's slow-loading classes ahead of the first start. Logs nothing. */
    public static void loadLibrary() {
        var unused = List.of(DescriptorProtos.getDescriptor(), RpcRequests.getDescriptor());
    }

    private static ThreadFactory threads(String name) {
        return work -> {
            Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /**
     * Opens the member's files in {@link RaftOptions#directory()}, restores the newest snapshot and starts the member.
     *
     * @throws dev.attune.storage.log.DamagedLogException if the log is corrupt
     * @throws DamagedSnapshotException if the snapshot that precedes the log is corrupt or missing
     */
    public static RaftLog start(
            RaftOptions options, LogOptions disk, StateMachine machine, PeerTransport transport, FatalHandler onFatal)
            throws IOException {
        Files.createDirectories(options.directory());
        DurableLog log = FileDurableLog.open(options.directory().resolve(LOG_DIRECTORY), disk);
        return start(options, log, machine, transport, onFatal);
    }

    /** Starts a member on an open log. Closing the member closes the log. */
    static RaftLog start(
            RaftOptions options, DurableLog log, StateMachine machine, PeerTransport transport, FatalHandler onFatal)
            throws IOException {
        return new RaftLog(options, log, machine, transport, onFatal);
    }

    @Override
    public CompletableFuture<byte[]> propose(byte[] command) {
        if (command.length == 0) return failed(ErrorCode.INVALID_ARGUMENT, "command: empty (expected: >= 1 byte)");
        if (command.length > options.commandBytesMax())
            return failed(
                    ErrorCode.TOO_LARGE,
                    "command: " + command.length + " bytes (expected: <= " + options.commandBytesMax() + ")");
        if (files.failed() || closed.get()) return failed(ErrorCode.UNAVAILABLE, "this member has stopped");
        if (node.getNodeState() != State.STATE_LEADER)
            return failed(ErrorCode.NOT_LEADER, "member " + options.self() + " does not lead");
        if (files.lowOnSpace()) return noSpace();
        if (proposals.incrementAndGet() > options.proposalsMax()) {
            proposals.decrementAndGet();
            return failed(ErrorCode.OVERLOADED, "proposals in progress: " + options.proposalsMax());
        }
        notices.proposed();
        RaftProposal proposal = new RaftProposal();
        CompletableFuture<byte[]> result = proposal.result();
        result.whenComplete((answer, failure) -> proposals.decrementAndGet());
        try {
            node.apply(new Task(ByteBuffer.wrap(command), proposal));
        } catch (IllegalStateException e) {
            // The node is shutting down and has failed the proposal.
            proposal.run(new Status(RaftError.ENODESHUTDOWN, "shutting down"));
        }
        return result;
    }

    private static <T> CompletableFuture<T> failed(ErrorCode code, String message) {
        return CompletableFuture.failedFuture(new AttuneException(code, message));
    }

    private <T> CompletableFuture<T> noSpace() {
        return failed(ErrorCode.NO_SPACE, "the disk of member " + options.self() + " is full");
    }

    @Override
    public CompletableFuture<Long> readBarrier() {
        if (files.failed() || closed.get()) return failed(ErrorCode.UNAVAILABLE, "this member has stopped");
        long applied = adapter.applied();
        return isOwnQuorumAt(applied) ? CompletableFuture.completedFuture(applied) : barriers.barrier();
    }

    /** Returns whether this member is the only voter and its log ends at the index. Nothing later can be committed then. */
    private boolean isOwnQuorumAt(long index) {
        Set<MemberId> voters =
                storage.membershipAt(index).orElse(options.initial()).voters();
        return voters.size() == 1
                && voters.contains(options.self())
                && storage.bounds().last() == index
                && node.getNodeState() == State.STATE_LEADER;
    }

    @Override
    public LogStatus status() {
        DurableLog.Bounds bounds = storage.bounds();
        long applied = adapter.applied();
        Membership membership = storage.membershipAt(bounds.last()).orElse(options.initial());
        ObservableNode.Observation observed = node.observe();
        LogStatus.Role role = role(membership);
        return new LogStatus(
                options.self(),
                role,
                role == LogStatus.Role.LEADER
                        ? Optional.of(options.self())
                        : observed.leader().filter(leader -> !leader.equals(options.self())),
                meta.getTerm(),
                bounds.first(),
                bounds.last(),
                Math.max(applied, observed.committedIndex()),
                applied,
                membership);
    }

    /** The newest membership that is committed, as far as this member knows. */
    Optional<Membership> committedMembership() {
        return storage.membershipAt(committed());
    }

    private LogStatus.Role role(Membership membership) {
        if (files.failed() || closed.get()) return LogStatus.Role.FAILED;
        return switch (node.getNodeState()) {
            case STATE_LEADER, STATE_TRANSFERRING -> LogStatus.Role.LEADER;
            case STATE_CANDIDATE -> LogStatus.Role.CANDIDATE;
            case STATE_FOLLOWER, STATE_UNINITIALIZED ->
                membership.learners().contains(options.self()) ? LogStatus.Role.LEARNER : LogStatus.Role.FOLLOWER;
            default -> LogStatus.Role.FAILED;
        };
    }

    private Optional<MemberId> leader() {
        return node.awaitObservation().leader();
    }

    private long committed() {
        return node.awaitObservation().committedIndex();
    }

    /** An idle member takes entries in any case, because those that it holds may commit only with a later one. */
    private boolean isBacklogFull() {
        return backlog.isFull() && adapter.isApplying();
    }

    @Override
    public CompletableFuture<Void> changeMembership(MembershipChange change) {
        if (node.getNodeState() != State.STATE_LEADER)
            return failed(ErrorCode.NOT_LEADER, "member " + options.self() + " does not lead");
        return membershipSteps.execute(change, status().membership());
    }

    @Override
    public CompletableFuture<Void> transferLeadership(MemberId to) {
        if (node.getNodeState() != State.STATE_LEADER)
            return failed(ErrorCode.NOT_LEADER, "member " + options.self() + " does not lead");
        if (to.equals(options.self())) return CompletableFuture.completedFuture(null);
        if (!status().membership().voters().contains(to))
            return failed(ErrorCode.NOT_FOUND, "member " + to + " is not a voter");
        Status begun = node.transferLeadershipTo(Peers.of(to));
        if (!begun.isOk()) return failed(ErrorCode.FAILED_PRECONDITION, "leadership transfer: " + begun.getErrorMsg());
        CompletableFuture<Void> result = new CompletableFuture<>();
        awaitTransfer(result);
        return result;
    }

    private void awaitTransfer(CompletableFuture<Void> result) {
        State state = node.getNodeState();
        if (state == State.STATE_TRANSFERRING && !closed.get()) {
            timer.schedule(() -> awaitTransfer(result), TRANSFER_POLL_MILLIS, TimeUnit.MILLISECONDS);
        } else if (state == State.STATE_LEADER) {
            result.completeExceptionally(new AttuneException(
                    ErrorCode.FAILED_PRECONDITION, "leadership transfer: the other member did not take over in time"));
        } else {
            result.complete(null);
        }
    }

    @Override
    public CompletableFuture<Long> snapshot() {
        // The library stops the member if it cannot create the snapshot's directory.
        if (files.lowOnSpace()) return noSpace();
        return snapshotUpTo(adapter.applied(), SNAPSHOT_TRIES);
    }

    /**
     * Retries until a snapshot covers {@code applied}. The library counts a write as applied shortly after its caller
     * got the response. Until then, it considers the last snapshot current, and reports success without writing a new
     * one.
     */
    private CompletableFuture<Long> snapshotUpTo(long applied, int tries) {
        Executor soon = CompletableFuture.delayedExecutor(SNAPSHOT_RETRY_MILLIS, TimeUnit.MILLISECONDS);
        return requestSnapshot()
                .thenCompose(index -> index >= applied || tries == 1
                        ? CompletableFuture.completedFuture(index)
                        : CompletableFuture.completedFuture(tries - 1)
                                .thenComposeAsync(left -> snapshotUpTo(applied, left), soon));
    }

    private CompletableFuture<Long> requestSnapshot() {
        CompletableFuture<Long> result = new CompletableFuture<>();
        node.snapshot(status -> {
            if (status.isOk()) result.complete(adapter.snapshotIndex());
            else
                result.completeExceptionally(new AttuneException(
                        status.getRaftError() == RaftError.EBUSY ? ErrorCode.FAILED_PRECONDITION : ErrorCode.INTERNAL,
                        "snapshot: " + status.getErrorMsg()));
        });
        return result;
    }

    /** A member is notified of a commit only as far as it has acknowledged, so a late member is notified again. */
    private void acknowledged(MemberId by, AppendEntriesRequest append) {
        acknowledgements.stored(by, append);
        notices.onFollowerBehind();
    }

    private boolean hasFollowers() {
        Membership now = storage.membershipAt(Long.MAX_VALUE).orElse(options.initial());
        return now.voters().size() + now.learners().size() > 1;
    }

    /** Starts the election timer when a membership in which this member votes takes effect. */
    private void startElectionTimerIfVoter(Membership membership) {
        if (starting || !membership.voters().contains(options.self())) return;
        background(() -> ElectionTimer.start(node));
    }

    private void disconnected(MemberId member) {
        if (closed.get()) return;
        background(() -> {
            if (node.getNodeState() == State.STATE_FOLLOWER && leader().equals(Optional.of(member)))
                hint.shortenTimeout(ElectionHint.rank(
                        options.self(), member, status().membership().voters()));
        });
    }

    /** Runs work that may wait for the library's locks, outside the library's and the transport's threads. */
    private void background(Runnable work) {
        try {
            timer.execute(work);
        } catch (RejectedExecutionException e) {
            // Closed meanwhile; nothing is left to be done.
        }
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) return;
        node.shutdown();
        try {
            node.join();
            service.attach(null);
            NodeManager.getInstance().removeAddress(Peers.endpoint(options.self()));
            timer.shutdownNow();
            servers.shutdown();
            snapshots.shutdown();
            boolean ended = servers.awaitTermination(5, TimeUnit.SECONDS)
                    && snapshots.awaitTermination(30, TimeUnit.SECONDS)
                    && senders.shutdownGracefully(5, TimeUnit.SECONDS);
            if (!ended) servers.shutdownNow();
            files.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            files.fail("closing the log failed", e);
        }
    }

    /** Handles the events of the apply thread. */
    private final class Events implements MachineAdapter.Listener {
        // Only the apply thread touches it.
        private boolean leads;

        @Override
        public void leading(long term) {
            leads = true;
            background(() -> hint.restoreTimeout());
        }

        @Override
        public void notLeading() {
            // The library fails the pending proposals itself.
            leads = false;
        }

        @Override
        public void following() {
            background(node::awaitObservation);
            background(() -> hint.restoreTimeout());
        }

        @Override
        public void restored(Membership membership) {
            storage.rememberSnapshot(membership);
        }

        @Override
        public void appended(boolean snapshotDue) {
            backlog.releaseUpTo(adapter.applied());
            if (leads && hasFollowers()) notices.applied();
            if (!snapshotDue || !snapshotRequested.compareAndSet(false, true)) return;
            background(() -> snapshot().whenComplete((index, failure) -> snapshotRequested.set(false)));
        }

        @Override
        public void failed(String reason, Throwable cause) {
            if (starting || startFailure.get() != null) startFailure.compareAndSet(null, cause);
            else files.fail(reason, cause);
        }
    }
}
