package dev.attune.consensus.raft;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.consensus.MembershipChange;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.consensus.StateMachine;
import dev.attune.consensus.raft.RejoinPlan.Part;
import dev.attune.consensus.raft.RejoinPlan.Step;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.storage.log.DamagedLogException;
import dev.attune.storage.log.LogOptions;
import dev.attune.storage.snapshot.DamagedSnapshotException;
import dev.attune.transport.PeerTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Raft member that recovers from corruption (G7). If its log or snapshot is unreadable, it stays out of the protocol
 * until the others have removed it. It then fetches all data from them and regains its former role. It also completes
 * its promotion if the leader that started it fails midway (G11).
 */
public final class RaftMember implements ReplicatedLog {

    private static final Logger LOG = LoggerFactory.getLogger(RaftMember.class);

    private final RaftOptions options;
    private final LogOptions disk;
    private final StateMachine machine;
    private final PeerTransport transport;
    private final Supplier<List<MemberId>> others;
    private final FatalHandler onFatal;
    private final RejoinCalls calls;
    private volatile @Nullable RaftLog log;

    // The recovery that began at startup; null once this member has its former role again.
    private volatile @Nullable Rejoin repair;

    // Guarded by this.
    private @Nullable Rejoin rejoin;
    private boolean closed;

    private RaftMember(
            RaftOptions options,
            LogOptions disk,
            StateMachine machine,
            PeerTransport transport,
            Supplier<List<MemberId>> others,
            FatalHandler onFatal) {
        this.options = options;
        this.disk = disk;
        this.machine = machine;
        this.transport = transport;
        this.others = others;
        this.onFatal = onFatal;
        this.calls = new RejoinCalls(transport);
    }

    /**
     * Opens the member's files and starts it. With corrupt files, it rejoins the group and is {@code REPAIRING}
     * meanwhile.
     *
     * @param others the other known members, any of which may be the leader
     * @throws IOException if the files are corrupt and there is no other member to recover from
     */
    public static RaftMember start(
            RaftOptions options,
            LogOptions disk,
            StateMachine machine,
            PeerTransport transport,
            Supplier<List<MemberId>> others,
            FatalHandler onFatal)
            throws IOException {
        RaftMember member = new RaftMember(options, disk, machine, transport, others, onFatal);
        member.open();
        return member;
    }

    private void open() throws IOException {
        Files.createDirectories(options.directory());
        RejoinPlan plan = RejoinPlan.read(options.directory());
        if (plan == null || plan.step() == Step.JOINING) {
            try {
                if (plan == null) requireFiles();
                log = RaftLog.start(plan == null ? options : asNewcomer(), disk, machine, transport, onFatal);
            } catch (DamagedLogException | DamagedSnapshotException e) {
                if (others.get().isEmpty())
                    throw new IOException(
                            e.getMessage() + ". No other member is known to fetch what is lost from. Start again in an"
                                    + " empty data directory with the newest backup: attune server --data-dir DIR"
                                    + " --restore FILE. The damaged files are left as they are.",
                            e);
                LOG.error(
                        "event=damaged reason=\"{}\" next=\"fetch everything from {}\"", e.getMessage(), others.get());
                Part wanted = plan == null ? Part.NONE : plan.wanted();
                plan = new RejoinPlan(Step.LEAVING, wanted);
                plan.write(options.directory());
            }
        }
        calls.serve(this::answer);
        if (plan == null) return;
        synchronized (this) {
            rejoin(plan);
            repair = rejoin;
        }
    }

    private void requireFiles() throws DamagedLogException {
        Path directory = options.directory().resolve(RaftLog.LOG_DIRECTORY);
        if (options.begun() && !Files.isDirectory(directory))
            throw new DamagedLogException(
                    directory, 0, 1, Long.MAX_VALUE, "it is gone, though this member took part before");
    }

    private RaftOptions asNewcomer() {
        return options.withInitial(Membership.none());
    }

    private synchronized void rejoin(RejoinPlan plan) {
        if (closed) return;
        rejoin = new Rejoin(options.directory(), others, plan, calls, new Rejoin.Member() {
            @Override
            public void follow() throws IOException {
                startAsNewMember();
            }

            @Override
            public void fatal(String reason, Throwable cause) {
                onFatal.fatal(reason, cause);
            }
        });
        rejoin.start();
    }

    private synchronized void startAsNewMember() throws IOException {
        if (closed || log != null) return;
        log = RaftLog.start(asNewcomer(), disk, machine, transport, onFatal);
    }

    @Override
    public CompletableFuture<byte[]> propose(byte[] command) {
        return with(open -> open.propose(command));
    }

    @Override
    public CompletableFuture<Long> readBarrier() {
        return with(RaftLog::readBarrier);
    }

    @Override
    public LogStatus status() {
        RaftLog open = log;
        if (open == null)
            return new LogStatus(
                    options.self(),
                    LogStatus.Role.REPAIRING,
                    Optional.empty(),
                    0,
                    1,
                    0,
                    0,
                    machine.appliedIndex(),
                    Membership.none());
        LogStatus now = open.status();
        if (!isRepairing(now)) return now;
        return new LogStatus(
                now.self(),
                LogStatus.Role.REPAIRING,
                now.leader(),
                now.term(),
                now.firstIndex(),
                now.lastIndex(),
                now.committedIndex(),
                now.appliedIndex(),
                now.membership());
    }

    /**
     * The local membership alone is not enough: while the member catches up, it passes old memberships in which it
     * voted.
     */
    private boolean isRepairing(LogStatus now) {
        Rejoin running = repair;
        if (running == null) return false;
        boolean confirmed = running.hasEnded()
                && partOf(now.self(), now.membership()).compareTo(running.plan().wanted()) >= 0;
        if (!confirmed && !now.isLeader()) return true;
        repair = null;
        return false;
    }

    @Override
    public CompletableFuture<Void> changeMembership(MembershipChange change) {
        MemberId member = change.member();
        if (!(change instanceof MembershipChange.Promote) || !status().isLeader()) {
            CompletableFuture<Void> done = with(open -> open.changeMembership(change));
            if (change instanceof MembershipChange.Remove) done.thenRun(() -> calls.call(member, RejoinCalls.FORGET));
            return done;
        }
        if (!status().membership().learners().contains(member)) return with(open -> open.changeMembership(change));
        return calls.call(member, RejoinCalls.EXPECT_VOTE)
                .<Void>handle((answer, failure) -> {
                    if (failure == null) return null;
                    throw new AttuneException(
                            ErrorCode.FAILED_PRECONDITION,
                            "member " + member + " cannot be reached: " + failure.getMessage(),
                            failure);
                })
                .thenCompose(expected -> with(open -> open.changeMembership(change)))
                .whenComplete((done, failure) -> {
                    if (failure != null) calls.call(member, RejoinCalls.FORGET);
                });
    }

    @Override
    public CompletableFuture<Void> transferLeadership(MemberId to) {
        return with(open -> open.transferLeadership(to));
    }

    @Override
    public CompletableFuture<Long> snapshot() {
        return with(RaftLog::snapshot);
    }

    @Override
    public void close() {
        Rejoin running;
        synchronized (this) {
            closed = true;
            running = rejoin;
        }
        if (running != null) running.stop();
        RaftLog open = log;
        if (open != null) open.close();
    }

    private <T> CompletableFuture<T> with(Function<RaftLog, CompletableFuture<T>> call) {
        RaftLog open = log;
        return open != null
                ? call.apply(open)
                : CompletableFuture.failedFuture(new AttuneException(
                        ErrorCode.UNAVAILABLE, "this member's log is damaged and being fetched from the others"));
    }

    private CompletableFuture<Byte> answer(MemberId from, int kind) {
        return switch (kind) {
            case RejoinCalls.ASK ->
                asLeader(open -> CompletableFuture.completedFuture(
                        (byte) partOf(from, open.status().membership()).ordinal()));
            case RejoinCalls.LEAVE -> asLeader(open -> leave(open, from));
            case RejoinCalls.JOIN -> asLeader(open -> change(open, new MembershipChange.AddLearner(from)));
            case RejoinCalls.VOTE -> asLeader(open -> change(open, new MembershipChange.Promote(from)));
            case RejoinCalls.EXPECT_VOTE -> expectVote();
            case RejoinCalls.FORGET -> forget();
            case RejoinCalls.PING -> CompletableFuture.completedFuture(RejoinCalls.DONE);
            default ->
                CompletableFuture.failedFuture(
                        new AttuneException(ErrorCode.INVALID_ARGUMENT, "rejoin call: " + kind + " (expected: 1..7)"));
        };
    }

    /** Runs a call only on a leader that a quorum confirms, because any other member may have a stale membership. */
    private CompletableFuture<Byte> asLeader(Function<RaftLog, CompletableFuture<Byte>> call) {
        RaftLog open = log;
        if (open == null || !open.status().isLeader())
            return CompletableFuture.failedFuture(
                    new AttuneException(ErrorCode.NOT_LEADER, "member " + options.self() + " does not lead"));
        return open.readBarrier().thenCompose(confirmed -> call.apply(open));
    }

    private static Part partOf(MemberId member, Membership membership) {
        if (membership.voters().contains(member)) return Part.VOTER;
        return membership.learners().contains(member) ? Part.LEARNER : Part.NONE;
    }

    private static CompletableFuture<Byte> leave(RaftLog open, MemberId member) {
        if (open.status().membership().contains(member))
            return open.changeMembership(new MembershipChange.Remove(member)).thenApply(done -> RejoinCalls.AGAIN);
        Optional<Membership> committed = open.committedMembership();
        boolean out = committed.isPresent() && !committed.get().contains(member);
        return CompletableFuture.completedFuture(out ? RejoinCalls.DONE : RejoinCalls.AGAIN);
    }

    /**
     * Pings the member first, so that a permanently removed member, whose address is no longer known, is not added
     * again.
     */
    private CompletableFuture<Byte> change(RaftLog open, MembershipChange change) {
        return calls.call(change.member(), RejoinCalls.PING)
                .thenCompose(there -> open.changeMembership(change))
                .thenApply(done -> RejoinCalls.DONE);
    }

    private synchronized CompletableFuture<Byte> forget() {
        if (rejoin != null) rejoin.forget();
        repair = null;
        return CompletableFuture.completedFuture(RejoinCalls.DONE);
    }

    private synchronized CompletableFuture<Byte> expectVote() {
        try {
            Rejoin running = rejoin;
            if (log == null) throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "this member's log is damaged");
            if (running == null || !running.resume()) {
                RejoinPlan plan = new RejoinPlan(Step.JOINING, Part.VOTER);
                plan.write(options.directory());
                rejoin(plan);
            }
            return CompletableFuture.completedFuture(RejoinCalls.DONE);
        } catch (IOException | AttuneException e) {
            return CompletableFuture.failedFuture(
                    e instanceof AttuneException known
                            ? known
                            : new AttuneException(ErrorCode.INTERNAL, "the plan could not be written", e));
        }
    }
}
