package dev.attune.consensus.bootstrap;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a member's engine. If the disk is empty and there are other voters, it first asks them whether the member is
 * new or has lost its data. It also responds to such requests from other members.
 */
public final class FirstStart {
    private static final Logger LOG = LoggerFactory.getLogger(FirstStart.class);
    private static final String LOG_DIRECTORY = "log";
    private static final long PAUSE_MILLIS = 100;
    // The retry interval after the decision, when nothing waits for the remaining responses.
    private static final long LATER_PAUSE_MILLIS = 5_000;
    private static final int ANSWER_BYTES = 1 + Long.BYTES;

    private final Settings settings;
    private final DiskIdRpc diskIds;
    private final Engine engine;
    private final BiConsumer<String, Throwable> onFatal;
    private final PeerDiskRegistryFile file;
    private final FirstVote vote;
    private final ScheduledExecutorService worker;
    private final DeferredReplicatedLog log;

    // After startup, only the worker thread accesses the fields below, unless they are volatile.
    private @Nullable PeerDiskRegistry registry;
    private final Set<MemberId> pendingPeers = new HashSet<>();
    private volatile boolean decided;
    private long waitDeadlineNanos;
    private boolean waitLogged;

    /**
     * The settings of a member before its engine starts.
     *
     * @param voters the initial voters of the group; empty if the member waits to be added
     * @param directory the engine's directory, with its log in the subdirectory {@code log}
     * @param begun whether the member took part before
     * @param patience how long to wait for unresponsive members once a majority is present
     * @param loneSurvivorHelps whether, in a group of two, one member can restore the other
     */
    public record Settings(
            MemberId self,
            Membership voters,
            Path directory,
            boolean begun,
            Duration patience,
            boolean loneSurvivorHelps) {}

    /** Starts the engine. */
    @FunctionalInterface
    public interface Engine {
        /**
         * @param begun whether the member took part before, in which case missing files mean data loss
         */
        ReplicatedLog start(boolean begun) throws IOException;
    }

    private FirstStart(Settings settings, DiskIdRpc diskIds, Engine engine, BiConsumer<String, Throwable> onFatal) {
        this.settings = settings;
        this.diskIds = diskIds;
        this.engine = engine;
        this.onFatal = onFatal;
        log = new DeferredReplicatedLog(settings.self(), settings.voters(), this::close);
        file = new PeerDiskRegistryFile(settings.directory());
        vote = new FirstVote(settings.self(), settings.voters().voters());
        ScheduledThreadPoolExecutor one = new ScheduledThreadPoolExecutor(1, work -> {
            Thread thread = new Thread(work, "attune-first-start-" + settings.self());
            thread.setDaemon(true);
            return thread;
        });
        one.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        worker = one;
    }

    /**
     * Starts a member. If its disk is empty, the responses of the other members decide whether it votes as a new member
     * or recovers first.
     *
     * @param onFatal called if the engine cannot start after that decision
     */
    public static ReplicatedLog start(
            Settings settings, DiskIdRpc diskIds, Engine engine, BiConsumer<String, Throwable> onFatal)
            throws IOException {
        FirstStart start = new FirstStart(settings, diskIds, engine, onFatal);
        start.open();
        return start.log;
    }

    private void open() throws IOException {
        Files.createDirectories(settings.directory());
        PeerDiskRegistry found = file.read();
        boolean others = !vote.silent().isEmpty() && settings.voters().voters().contains(settings.self());
        boolean unused = found == null ? !settings.begun() && !Files.isDirectory(logFiles()) : !found.begun();
        if (others && unused) {
            if (found == null) {
                found = PeerDiskRegistry.ofNew(new SecureRandom().nextLong());
                file.write(found);
            }
            registry = found;
            waitDeadlineNanos = System.nanoTime() + settings.patience().toNanos();
            diskIds.serve(this::answer);
            scheduleNextPoll(0);
        } else {
            registry = found;
            decided = true;
            diskIds.serve(this::answer);
            log.begin(engine.start(settings.begun() || (found != null && found.begun())));
            scheduleNextPoll(LATER_PAUSE_MILLIS);
        }
    }

    private Path logFiles() {
        return settings.directory().resolve(LOG_DIRECTORY);
    }

    // ---- handling requests

    private CompletableFuture<byte[]> answer(MemberId from, byte[] request) {
        if (request.length != Long.BYTES)
            return CompletableFuture.failedFuture(new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "question: " + request.length + " bytes (expected: " + Long.BYTES + ")"));
        long itsDisk = ByteBuffer.wrap(request).getLong();
        CompletableFuture<byte[]> answered = new CompletableFuture<>();
        work(() -> {
            try {
                DiskIdResponse answer = answer(from, itsDisk);
                PeerDiskRegistry mine = registry;
                answered.complete(ByteBuffer.allocate(ANSWER_BYTES)
                        .put((byte) answer.ordinal())
                        .putLong(mine == null ? PeerDiskRegistry.UNKNOWN : mine.disk())
                        .array());
            } catch (AttuneException e) {
                answered.completeExceptionally(e);
            } catch (IOException e) {
                answered.completeExceptionally(new AttuneException(ErrorCode.INTERNAL, "the disk was not noted", e));
            }
        });
        return answered;
    }

    private DiskIdResponse answer(MemberId from, long itsDisk) throws IOException {
        recordDisk(from, itsDisk);
        DiskIdResponse answer = registry == null ? DiskIdResponse.OTHER_DISK : registry.answer(from, itsDisk);
        if (answer != DiskIdResponse.OTHER_DISK || !decided) return answer;
        if (!log.hasBegun())
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "member " + settings.self() + " is starting");
        return log.status()
                        .membership()
                        .voters()
                        .equals(Membership.voters(settings.self(), from).voters())
                ? DiskIdResponse.OTHER_DISK_OF_TWO
                : answer;
    }

    private void recordDisk(MemberId member, long itsDisk) throws IOException {
        PeerDiskRegistry mine = registry;
        if (mine == null) return;
        PeerDiskRegistry more = mine.meet(member, itsDisk);
        if (!more.equals(mine)) file.write(more);
        registry = more;
    }

    // ---- sending requests

    /**
     * Queries the peers until all their disks are known. The more members know a disk, the fewer have to respond when
     * it is lost.
     */
    private void pollPeers() {
        PeerDiskRegistry mine = registry;
        if (mine == null) return;
        byte[] request = ByteBuffer.allocate(Long.BYTES).putLong(mine.disk()).array();
        Set<MemberId> silent = decided ? listUnknownPeers(mine) : vote.silent();
        for (MemberId other : silent)
            if (pendingPeers.add(other))
                diskIds.ask(other, request)
                        .whenComplete(
                                (answer, failure) -> work(() -> onResponse(other, failure == null ? answer : null)));
        if (!decided) startIfDecided();
        if (!decided || !silent.isEmpty()) scheduleNextPoll(decided ? LATER_PAUSE_MILLIS : PAUSE_MILLIS);
    }

    private Set<MemberId> listUnknownPeers(PeerDiskRegistry mine) {
        Set<MemberId> unknown = new TreeSet<>(settings.voters().voters());
        unknown.remove(settings.self());
        unknown.removeAll(mine.notes().keySet());
        return unknown;
    }

    private void scheduleNextPoll(long millis) {
        try {
            worker.schedule(this::pollPeers, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // Closed meanwhile.
        }
    }

    private void onResponse(MemberId other, byte @Nullable [] answer) {
        pendingPeers.remove(other);
        if (answer == null || answer.length != ANSWER_BYTES) return;
        try {

            ByteBuffer words = ByteBuffer.wrap(answer);
            DiskIdResponse said = DiskIdResponse.of(words.get());
            recordDisk(other, words.getLong());
            if (decided) return;
            vote.answered(other, said);
            if (said == DiskIdResponse.OTHER_DISK_OF_TWO && !settings.loneSurvivorHelps()) refuse(other);
            else startIfDecided();
        } catch (IOException e) {
            // After the decision, the id is recorded only for the peer's benefit, and is requested again.
            if (!decided) fail("the disk of " + other + " could not be noted", e);
        }
    }

    private void startIfDecided() {
        boolean timedOut = System.nanoTime() - waitDeadlineNanos >= 0;
        FirstVote.Decision decision = vote.decide(timedOut);
        if (decision == FirstVote.Decision.WAIT) {
            if (timedOut && !waitLogged)
                LOG.info(
                        "event=first-start waits-for={} reason=\"the disk is empty, and they may know whether this member"
                                + " is new\"",
                        vote.silent());
            waitLogged |= timedOut;
            return;
        }
        decided = true;
        try {
            boolean isNew = decision == FirstVote.Decision.VOTE;
            if (isNew) begin();
            else prepareRecovery();
            log.begin(engine.start(!isNew));
        } catch (IOException | RuntimeException e) {
            fail("the member did not start", e);
        }
    }

    /** Records that the member has started. From now on, a missing log means data loss. */
    private void begin() throws IOException {
        Files.createDirectories(logFiles());
        file.sync();
        if (registry == null) return;
        registry = registry.asBegun();
        file.write(registry);
    }

    /** Prepares the files so that the engine finds a former member without data, and recovers it. */
    private void prepareRecovery() throws IOException {
        LOG.warn("event=empty-disk reason=\"the others know this member by another disk\" next=\"fetch everything\"");
        PeerDiskRegistry mine = registry;
        if (mine == null) return;
        if (Files.isDirectory(logFiles()))
            Files.move(logFiles(), logFiles().resolveSibling("log-unused-" + Long.toHexString(mine.disk())));
        registry = mine.asReturned();
        file.write(registry);
    }

    private void refuse(MemberId survivor) {
        decided = true;
        String way = "the disk of " + settings.self() + " is empty, and " + survivor
                + " knows it by another one. Of two"
                + " members one cannot bring back the other, but " + survivor + " has everything. Stop " + survivor
                + ", put a copy of the folder '" + settings.directory().getFileName()
                + "' from its data directory in the"
                + " place of " + settings.directory() + ", and start both.";
        fail(way, new IOException(way));
    }

    /** Reports a fatal error on a new thread, so that the handler may close this member. */
    private void fail(String reason, Throwable cause) {
        decided = true;
        Thread reporter = new Thread(() -> onFatal.accept(reason, cause), "attune-first-start-fatal");
        reporter.setDaemon(true);
        reporter.start();
    }

    private void work(Runnable task) {
        try {
            worker.execute(task);
        } catch (RejectedExecutionException e) {
            // Closed meanwhile; the requester times out.
        }
    }

    /** Waits for an engine that is just starting. */
    private void close() {
        worker.shutdown();
        boolean interrupted = false;
        while (true) {
            try {
                if (worker.awaitTermination(1, TimeUnit.SECONDS)) break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
    }
}
