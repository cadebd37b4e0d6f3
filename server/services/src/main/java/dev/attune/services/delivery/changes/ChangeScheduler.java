package dev.attune.services.delivery.changes;

import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeState;
import dev.attune.config.change.ScheduledRelease;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.concurrent.IndependentSteps;
import dev.attune.services.delivery.changes.StoredChanges.StoredChange;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Releases scheduled changes when they are due. The leader calls it about once a second. Thread-safe. */
final class ChangeScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeScheduler.class);
    private static final String AUTHOR = "schedule";
    private static final long WARM_UP_AHEAD_MILLIS = 6 * 3_600_000L;
    private static final long WARM_UP_INTERVAL_MILLIS = 60_000;

    private final StoredChanges stored;
    private final ChangeReleases releases;
    private final Clock clock;
    private final AtomicLong lastWarmUp = new AtomicLong();

    ChangeScheduler(StoredChanges stored, ChangeReleases releases, Clock clock) {
        this.stored = stored;
        this.releases = releases;
        this.clock = clock;
    }

    /** Releases the due changes. A change that cannot be released stays approved, and its note says why. */
    void releaseDue() {
        long now = clock.millis();
        List<ScheduledRelease> planned = stored.listDue();
        long interval = now / WARM_UP_INTERVAL_MILLIS;
        boolean warmsUp = lastWarmUp.getAndSet(interval) != interval;

        IndependentSteps.runAll(planned, each -> {
            if (each.atMillis() <= now) release(each);
            else if (warmsUp && each.atMillis() <= now + WARM_UP_AHEAD_MILLIS) warmUpGuards(each);
        });
    }

    /** Releases a change that has just got its last approval, and returns its state. The approval holds even if the release fails. */
    Change releaseApproved(String environment, Change approved) {
        Supplier<StoredChange> change = () -> stored.read(environment, approved.id());
        StoredChange current = change.get();
        Optional<String> lost =
                current.change().equals(approved) ? stored.findLostPermission(current) : Optional.empty();
        if (lost.isPresent()) {
            RequestWarnings.addNote(lost.get());
            return stored.step(current, AUTHOR, "change.missed", (flow, waiting) -> flow.missed(waiting, lost.get()));
        }
        try {
            return releases.release(change, approved.author()).result();
        } catch (AttuneException e) {
            StoredChange held = change.get();
            // The leader retries a release that has to wait.
            if (held.change().equals(approved)
                    && (e.code() == ErrorCode.OVERLOADED || e.code().retry() == ErrorCode.Retry.SAFE))
                return stored.step(
                        held, AUTHOR, "change.schedule", (flow, waiting) -> flow.schedule(waiting, clock.millis()));
            if (held.change().state() == ChangeState.APPROVED)
                RequestWarnings.addNote("The change is approved, but its release has failed: " + e.getMessage());
            return held.change();
        }
    }

    /** Guards need metrics from before the release, and a leader retains only the metrics that were requested. */
    private void warmUpGuards(ScheduledRelease due) {
        try {
            StoredChange held = stored.read(due.environment(), due.id());
            releases.prepare(due.environment(), held.change(), held.plan().findRollout(held.change()));
        } catch (AttuneException e) {
            LOG.debug("event=guard-warm-up-failed change={}", due.id(), e);
        }
    }

    /** The name also goes to the audit log, which must not say that the author released the change in person. */
    private void release(ScheduledRelease due) {
        try {
            StoredChange held = readIfStillDue(due);
            Optional<String> lost = stored.findLostPermission(held);
            if (lost.isPresent()) throw new AttuneException(ErrorCode.PERMISSION_DENIED, lost.get());
            releases.release(() -> readIfStillDue(due), held.change().author() + " (scheduled)");
            LOG.info("event=scheduled-release environment={} change={}", due.environment(), due.id());
        } catch (AttuneException e) {
            // A transient failure leaves the change scheduled, and the next run tries again.
            if (e.code() == ErrorCode.OVERLOADED) {
                LOG.debug("event=scheduled-release-waits environment={} change={}", due.environment(), due.id(), e);
                return;
            }
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            recordRefusal(due, e);
        }
    }

    private StoredChange readIfStillDue(ScheduledRelease due) {
        StoredChange held = stored.read(due.environment(), due.id());
        if (held.change().dueMillis() == due.atMillis()) return held;
        throw new AttuneException(ErrorCode.CONFLICT, "The schedule was modified concurrently.");
    }

    private void recordRefusal(ScheduledRelease due, AttuneException refusal) {
        StoredChange held = stored.read(due.environment(), due.id());
        if (held.change().dueMillis() != due.atMillis()) return;
        LOG.warn("event=scheduled-release-refused environment={} change={}", due.environment(), due.id(), refusal);
        String why = "not released as planned: " + refusal.getMessage();
        stored.step(held, AUTHOR, "change.missed", (flow, missed) -> flow.missed(missed, why));
    }
}
