package dev.attune.health.compare;

import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.signals.statistic.ExactShares;
import java.util.Optional;

/**
 * Finds that more of the work fails, or is refused, abandoned or redirected. Apart from 5xx responses, that counts only if it replaces successes:
 * a scanner adds 404s, and a poison message adds failures, but neither takes anything away.
 *
 * @param rise of their share
 * @param kept the share of the expected successes from which on none count as replaced; {@link #ANY} for no limit
 */
record ShareDetector(Symptom symptom, double rise, double kept, int eventsMin) implements Detector {
    static final double ANY = Double.POSITIVE_INFINITY;
    /** By this share, the load of an instance can differ from the expected one for no reason. */
    static final double LOAD_ERROR = 0.2;

    private static final double CALLEE_FACTOR = 4;
    private static final int EARLIER_WORK_MIN = 5;

    private double count(Figures figures, Work work) {
        return figures.kind == WorkKind.REQUESTS ? figures.thresholds.count(symptom, work) : symptom.count(work);
    }

    private double measureShare(Figures figures, Work work) {
        return work.all() == 0 ? 0 : count(figures, work) / work.all();
    }

    @Override
    public boolean applies(Figures all, String operation) {
        // A burst of 70 seconds reaches into each third of a later window, but it has ended by then.
        for (Period step : all.listSteps().reversed()) {
            Work work = step.get(operation);
            if (count(all, work) > 0) return all.isComparable(operation);
            if (work.all() > 0 && all.proof() == Proof.LASTING) break;
        }
        return false;
    }

    @Override
    public double countWork(Figures figures, String operation) {
        Work work = figures.get(operation);
        return figures.isLastingOtherWork() ? count(figures, work) : work.all();
    }

    @Override
    public boolean shows(Figures part, String operation) {
        Work work = part.get(operation);
        if (count(part, work) == 0) return false;
        double worst = measureWorst(part, operation);
        double limit = worst + rise;
        if (part.proof().chanceMax() > 0) limit += worst;
        // A struggling service fails its callers unevenly, and their circuit breakers open at different times.
        if (!part.kind.isOwn() && part.isBeside() && symptom == Symptom.FAILS) limit += (CALLEE_FACTOR - 1) * worst;
        if (part.proof() == Proof.SUSPECTED && failsAlone(part, operation)) limit -= rise / 2;
        // Work that usually fails often can lose most of its successes too.
        if (part.isLastingOtherWork() && kept < ANY)
            limit = part.kind.isRetried() ? rise : worst + Math.max(Thresholds.INCIDENT_RISE, rise * (1 - worst));
        return measureShare(part, work) >= limit;
    }

    @Override
    public boolean isPlain(Figures step, String operation) {
        return (step.isLastingOtherWork() || count(step, step.get(operation)) >= PLAIN_EVENTS_MIN)
                && shows(step, operation);
    }

    /** Returns the share in the worse of both references. */
    private double measureWorst(Figures figures, String operation) {
        Period period = figures.earlier();
        Work earlier = period.get(operation);
        if (figures.isLastingOtherWork()) {
            if (!figures.observed.instances().isEmpty())
                earlier = period.limitTo(figures.observed.instances()).total();
        } else if (earlier.all() < EARLIER_WORK_MIN && !figures.isBeside()) earlier = period.total();
        double usual = measureShare(figures, figures.readUsual(operation));
        return earlier.all() < EARLIER_WORK_MIN ? usual : Math.max(usual, measureShare(figures, earlier));
    }

    /** Stray errors would spread over the routes. So a few on one route, which has none elsewhere, justify a wait until they are well within the limit. */
    private boolean failsAlone(Figures figures, String operation) {
        Work work = figures.get(operation);
        return symptom == Symptom.FAILS
                && figures.isBeside()
                && figures.readUsual(operation).errors() == 0
                && work.errors() - measureWorst(figures, operation) * work.all()
                        > Math.max(1, figures.get(Period.ALL).errors() / 2);
    }

    @Override
    public Optional<Measure> measure(Figures window, String operation) {
        Work work = window.get(operation);
        double usual = measureShare(window, window.readUsual(operation));
        if (count(window, work) < eventsMin || !replacesSuccesses(window, operation)) return Optional.empty();
        double chanceMax = window.proof().chanceMax();
        if (chanceMax > 0 && measureChance(work, window.readUsual(operation)) >= chanceMax) return Optional.empty();
        Harm harm = window.toHarm(symptom, operation, usual, measureShare(window, work), work.all());
        if (window.isLastingOtherWork())
            return new Retries(window, operation).review(harm, kept < ANY).flatMap(each -> Measure.of(each, 0));
        if (window.kind.isRetried() && window.isBeside() && !new Retries(window, operation).areFailuresNew(1))
            return Optional.empty();
        // The write may be an attempt to end an incident.
        if (harm.sure()
                && (measureWorst(window, operation) > usual + Thresholds.INCIDENT_RISE
                        || !window.reference.knowsLatest())) return Optional.empty();
        if (!window.proof().isStatistical()) return Measure.of(harm, 0);
        double score = score(window, operation);
        boolean isRare = score < Proof.CERTAIN.score() && failsAlone(window, operation);
        return Optional.of(new Measure(harm, isRare ? Math.max(score, Proof.SUSPECTED.score()) : score, isRare));
    }

    private boolean replacesSuccesses(Figures window, String operation) {
        // Clients always abandon streams, whose share rises whenever other requests are rare.
        boolean mustDouble = symptom == Symptom.ABANDONED || (kept < ANY && window.proof() == Proof.PLAIN);
        if (mustDouble && !window.isBeside() && !window.isLastingOtherWork() && !hasDoubled(window, operation))
            return false;
        if (kept == ANY) return true;
        double expected = window.expectSuccesses(operation);
        double successes = window.countSuccesses(operation);
        // Spring records an asynchronous request that times out as a 503, and also as a slow success.
        return successes < kept * expected
                || (successes == 0 && window.isBeside())
                || (symptom == Symptom.FAILS
                        && window.kind == WorkKind.REQUESTS
                        && 2 * window.get(operation).unavailable() > expected
                        && Thresholds.SLOWER.shows(window, operation));
    }

    private boolean hasDoubled(Figures window, String operation) {
        double events = symptom.count(window.get(operation));
        return !(events
                        <= 2
                                * window.scaleTime(window.usual())
                                * symptom.count(window.usual().get(operation)))
                && !(window.proof() == Proof.PLAIN
                        && events
                                <= 2
                                        * window.scaleTime(window.earlier())
                                        * symptom.count(window.earlier().get(operation)));
    }

    private double measureChance(Work own, Work other) {
        return ExactShares.measureChance(
                round(symptom.count(own)), round(own.all()), round(symptom.count(other)), round(other.all()));
    }

    private static int round(double count) {
        return (int) Math.round(count);
    }

    private double score(Figures window, String operation) {
        double all = window.get(operation).all();
        double events = count(window, window.get(operation));
        double reference = window.readUsual(operation).all();
        if (reference == 0) return 0;
        double worst = measureWorst(window, operation);
        // A share has two sides: more errors, and fewer other responses.
        double score = StrictMath.hypot(
                Proof.scoreExcess(events, worst * reference, all / reference),
                Proof.scoreExcess((1 - worst) * reference, all - events, reference / all));
        boolean isTotal = operation.equals(Period.ALL);
        if (symptom == Symptom.FAILS || (symptom == Symptom.REDIRECTS && isTotal && hasLostMostTime(window)))
            return score;
        double excess = events - worst * all;
        double expected = window.expectSuccesses(operation);
        double successes = window.countSuccesses(operation);
        boolean isUnmatched = isTotal && 2 * window.countUnmatchedExcess(symptom) > excess;
        double error = Proof.SUSPECTED.score() * StrictMath.sqrt(expected * (1 + window.scale()))
                + (isUnmatched ? 0 : LOAD_ERROR * expected);
        if (expected - successes < Math.min(excess - error, Math.min(excess, expected) / 2)) return 0;
        double loss = Proof.scoreLoss(successes, expected, window.scale());
        return isUnmatched ? Math.min(score, Math.max(Proof.SUSPECTED.score(), loss)) : score;
    }

    /** Clients that follow a redirect get a login page. Without routes, only its short duration tells it from the successes that it replaces. */
    private static boolean hasLostMostTime(Figures window) {
        return 2 * window.get(Period.ALL).seconds()
                < window.scale() * window.usual().total().seconds();
    }
}
