package dev.attune.health.compare;

import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Tells the failures of other work than requests from retries. A message counts as often as it is tried, so one poison message can be most of
 * the work, and can move to a canary with its partition. Its failures therefore count only if the application has more of them than before.
 * Unless successes are lost too, they {@linkplain Harm#mayBeRetries may be retries}.
 */
final class Retries {
    /** Spring Kafka tries a message this often by default. */
    static final int ATTEMPTS = 10;

    private static final int EVENTS_MIN = 10;
    private static final int SPREAD_STEPS = 3;
    private static final double LASTING_GROWTH = 4;
    private static final double LOST_SHARE_MIN = 0.25;
    private static final double LOST_DEVIATIONS_MIN = 3;

    private final Figures window;
    private final String operation;
    private final Collection<String> canaries;
    private final Period latest;
    private final Work now;
    private final Work others;

    Retries(Figures window, String operation) {
        this.window = window;
        this.operation = operation;
        canaries = window.observed.instances();
        latest = window.reference.latest();
        now = window.get(operation);
        others = window.sumOthers().get(operation);
    }

    /**
     * Returns the harm, unless earlier retries or the other instances explain it.
     *
     * @param isLoss whether most successes are missing
     */
    Optional<Harm> review(Harm harm, boolean isLoss) {
        if (!(isLoss || outgrowsUsualFailures())
                || !isLimitedToCanaries(harm.symptom())
                || !areFailuresNew(isLoss ? 1 : LASTING_GROWTH)) return Optional.empty();
        return Optional.of(harm.symptom() == Symptom.FAILS && mayBeRetries() ? harm.markRetries() : harm);
    }

    /** Returns whether retries of one message would explain the failures. */
    private boolean mayBeRetries() {
        if (!window.kind.isRetried()) return false;
        // A poison message blocks its partition, which can be half of the work.
        if (canaries.isEmpty()
                && now.done() > 0
                && countFailing(window.sum()) == 1
                && window.sum().countServing() > 1) return true;
        // Rare messages need longer than the window to be missed.
        List<Period> steps = window.observed.steps();
        int failing = (int) steps.reversed().stream()
                .takeWhile(each ->
                        each.get(operation).done() == 0 && each.get(operation).errors() > 0)
                .count();
        return !hasLostSuccesses(window.select(Math.max(window.listSteps().size(), failing), 0));
    }

    /** The traffic may also have fallen. So most successes must be missing, or about as many as have failed. */
    private boolean hasLostSuccesses(Figures figures) {
        Work work = figures.get(operation);
        double expected = figures.expectSuccesses(operation);
        double lost = expected - work.done();
        return lost >= LOST_DEVIATIONS_MIN * Math.sqrt(expected)
                && (2 * lost > expected || (lost >= LOST_SHARE_MIN * expected && 2 * lost >= work.errors()));
    }

    private boolean outgrowsUsualFailures() {
        return now.errors() > LASTING_GROWTH * Symptom.FAILS.measureShare(window.readUsual(operation)) * now.all()
                || 2 * now.done() < now.errors() / ATTEMPTS;
    }

    private boolean isLimitedToCanaries(Symptom symptom) {
        if (others.all() < EVENTS_MIN || 2 * symptom.measureShare(others) < symptom.measureShare(now)) return true;
        // The others may be retrying a message of their own.
        return window.kind.isRetried()
                && now.done() == 0
                && (others.done() >= EVENTS_MIN || others.errors() < 2 * expectOtherFailures());
    }

    private double expectOtherFailures() {
        return scale(latest.total().errors() - latest.limitTo(canaries).total().errors(), latest);
    }

    /**
     * Returns whether these are other failures than those of a message that was already being retried.
     *
     * @param growth by how much retries that had just begun may have grown
     */
    boolean areFailuresNew(double growth) {
        if (!window.kind.isRetried()) return true;
        Period usual = window.reference.usual();
        double before = growth * scale(latest.get(operation).errors(), latest);
        if (now.done() > 0) before = Math.max(before, scale(usual.get(operation).errors(), usual));
        return now.errors() + others.errors() - before >= now.errors() / 2 || (now.done() == 0 && haveFailuresSpread());
    }

    /** A poison message can move to another instance, but then the first one recovers. */
    private boolean haveFailuresSpread() {
        if (latest.get(operation).done() == 0) return false;
        if (canaries.isEmpty())
            return countFailing(window.select(SPREAD_STEPS, 0).sum()) > Math.max(1, countFailing(latest));
        Work before = latest.limitTo(canaries).total();
        boolean hasMoved = 2 * others.errors() < expectOtherFailures() && countFailing(latest) == 1;
        return !hasMoved && before.done() > 0 && (others.done() >= EVENTS_MIN || before.errors() == 0);
    }

    private static long countFailing(Period period) {
        return period.instances().names().stream()
                .filter(each -> period.instances().get(each).errors() > 0)
                .count();
    }

    /** Converts a count of an earlier period to the length of the window. */
    private double scale(double count, Period period) {
        return count * window.countSteps() / Math.max(1, period.steps());
    }
}
