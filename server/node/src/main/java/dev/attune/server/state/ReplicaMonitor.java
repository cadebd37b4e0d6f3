package dev.attune.server.state;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks how current the data of a read replica is, by asking the leader for a read barrier at short intervals, and notices when
 * another cluster has replaced its own. On every other node it does nothing, and never reports stale data. Thread-safe.
 */
public final class ReplicaMonitor {
    /** The interval of {@link #probe}. */
    public static final long PROBE_MILLIS = 500;

    /** A replica counts as cut off after this time. It is shorter than the SDK's start timeout, so that no start waits in vain. */
    public static final long TIMEOUT_MILLIS = 2_000;

    /** A restarted replica waits this long for the leader before it reports ready with the data on its disk. */
    private static final long STARTUP_MILLIS = 10_000;

    private static final String REPLACED =
            "another cluster has replaced the one of this read replica, as after a restore. Let the replica join again"
                    + " with an empty data directory. In Kubernetes, delete its data claim and its pod.";

    private static final long SAVE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMonitor.class);

    private final boolean configured;
    private final ReplicatedLog log;
    private final LongSupplier nanoClock;
    private final LeaderContactFile contact;
    private final ReplacedMarker replaced;
    private final Predicate<MemberId> isForeign;
    private final OptionalLong ageAtStartMillis;
    private final AtomicBoolean probing = new AtomicBoolean();
    private volatile boolean voter;
    private volatile boolean confirmed;
    // When the last successful probe started; until then, when the node started.
    private volatile long currentAtNanos;
    private boolean loggedCutOff;
    private boolean loggedReplaced;
    private long savedNanos;

    /**
     * @param configured whether the node was started as a replica
     * @param isForeign whether a node of another cluster responds at a member's address
     */
    public ReplicaMonitor(
            boolean configured,
            ReplicatedLog log,
            Predicate<MemberId> isForeign,
            LongSupplier nanoClock,
            Path dataDirectory) {
        this.configured = configured;
        this.log = log;
        this.nanoClock = nanoClock;
        this.currentAtNanos = nanoClock.getAsLong();
        this.savedNanos = currentAtNanos - SAVE_NANOS;
        this.contact = new LeaderContactFile(dataDirectory);
        this.replaced = new ReplacedMarker(dataDirectory);
        this.isForeign = isForeign;
        this.ageAtStartMillis = configured ? contact.readAgeMillis() : OptionalLong.empty();
    }

    /** Checks the contact with the leader. Called by the node's timer. */
    public void probe() {
        LogStatus status = log.status();
        boolean votes = status.membership().voters().contains(status.self());
        if (votes && !voter)
            LOG.warn("event=replica-ignored reason=\"this node is a voter; remove it and join again\"");
        voter = votes;
        if (loggedCutOff != isCutOff()) {
            loggedCutOff = !loggedCutOff;
            if (loggedCutOff) LOG.warn("event=replica-cut-off");
            else LOG.info("event=replica-current");
        }
        checkReplaced(status.membership().voters());
        if (confirmed && currentAtNanos - savedNanos >= SAVE_NANOS) {
            savedNanos = currentAtNanos;
            contact.writeAge(dataAgeMillis());
        }
        if (voter || !probing.compareAndSet(false, true)) return;
        long started = nanoClock.getAsLong();
        log.readBarrier()
                .copy()
                .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((index, failure) -> {
                    if (failure == null) {
                        currentAtNanos = started;
                        confirmed = true;
                    }
                    probing.set(false);
                });
    }

    /**
     * A minority of foreign nodes proves nothing: an address may have been reused, while the cluster works beyond a partition. Only the
     * replica's own leader revokes the verdict, so an outage of the new cluster does not bring the discarded data back.
     */
    private void checkReplaced(Set<MemberId> voters) {
        if (confirmed && !isCutOff()) replaced.set(false);
        else if (2 * voters.stream().filter(isForeign).count() > voters.size()) replaced.set(true);
        if (replaced.isSet() && !loggedReplaced) LOG.error("event=replica-replaced reason=\"{}\"", REPLACED);
        loggedReplaced = replaced.isSet();
    }

    /** Returns why the replica must not serve its data, if another cluster has replaced its own. */
    public Optional<String> findReplacement() {
        return isReplica() && replaced.isSet() ? Optional.of(REPLACED) : Optional.empty();
    }

    public boolean isReplica() {
        return configured && !voter;
    }

    /** Returns the time since the data was last known to be current, or since the start of the node if that is unknown. */
    public long dataAgeMillis() {
        return (confirmed || !isReplica() ? 0 : ageAtStartMillis.orElse(0)) + millisWithoutContact();
    }

    private long millisWithoutContact() {
        return isReplica() ? TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - currentAtNanos) : 0;
    }

    /** Returns the age of the data while the replica is cut off, or else 0. */
    public long staleMillis() {
        return millisWithoutContact() > TIMEOUT_MILLIS ? dataAgeMillis() : 0;
    }

    private boolean isCutOff() {
        return staleMillis() > 0;
    }

    /**
     * Returns whether the replica has data to serve.
     *
     * @param hasOnlyDisk whether it caught up in an earlier run, and has no leader to catch up with
     */
    public boolean isReady(boolean hasOnlyDisk) {
        return confirmed || (hasOnlyDisk && millisWithoutContact() > STARTUP_MILLIS);
    }

    /** Returns a sentence with the age of the data while the replica is cut off. */
    public Optional<String> describeStaleness() {
        if (!isCutOff()) return Optional.empty();
        long seconds = TimeUnit.MILLISECONDS.toSeconds(dataAgeMillis());
        return Optional.of("This read replica is cut off from the leader. Its data is "
                + (confirmed || ageAtStartMillis.isPresent()
                        ? seconds + " s old."
                        : "from before its start " + seconds + " s ago."));
    }

    /** Throws {@code UNAVAILABLE} while the replica is cut off, so that requests which need the leader do not wait for a timeout. */
    public void requireLeader() {
        describeStaleness().ifPresent(staleness -> {
            throw new AttuneException(
                    ErrorCode.UNAVAILABLE, staleness + " It serves only subscriptions and stale reads.");
        });
    }
}
