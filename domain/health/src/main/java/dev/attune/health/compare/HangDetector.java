package dev.attune.health.compare;

import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.health.work.WorkProgress;
import java.util.Optional;

/**
 * Finds work that hangs. It is neither slow nor failed in any metric, so it shows as work that is missing while the instances go on reporting.
 *
 * @param remaining the share of the expected work that may still end
 */
record HangDetector(double remaining, Sign sign) implements Detector {
    /** Without other instances, a smaller route that falls silent is more likely a client that has finished. */
    private static final double MAIN_ROUTE_SHARE = 0.2;

    private static final double GAIN_FACTOR = 3;

    /** What tells a hang from callers that have left. */
    enum Sign {
        /** Work is stuck in progress, and was not before. */
        STUCK,
        /** The work in progress does not rule it out. */
        NOT_IDLE,
        /** There was work in each minute of the last hour, and until the write. */
        STEADY,
        /** Nothing does, but the work went on until the write. */
        NONE
    }

    @Override
    public Symptom symptom() {
        return Symptom.SILENT;
    }

    @Override
    public boolean applies(Figures all, String operation) {
        Reference past = all.reference;
        if ((remaining == 0 && all.listSteps().getLast().get(operation).all() > 0) || !all.isComparable(operation))
            return false;
        return switch (sign) {
            // Work that was already stuck says nothing about one route. It explains the end of all requests only if
            // those had ended too.
            case STUCK ->
                all.listSteps().stream().anyMatch(each -> !each.states().isEmpty())
                        && (past.readProgress(past.latest()) != WorkProgress.STUCK
                                || (remaining == 0
                                        && operation.equals(Period.ALL)
                                        && past.latest().total().all() > 0));
            case NOT_IDLE ->
                all.isBeside()
                        || all.readUsual(operation).done()
                                >= MAIN_ROUTE_SHARE * all.usual().total().all()
                        || operation.equals(Period.ALL);
            case NONE ->
                past.latest().get(operation).all() > 0
                        && (!all.isBeside()
                                || past.usual()
                                                .limitTo(all.observed.instances())
                                                .total()
                                                .all()
                                        > 0);
            case STEADY ->
                past.latest().get(operation).all() > 0
                        && (all.kind == WorkKind.REQUESTS
                                ? past.steady()
                                : past.steadyOperations().contains(operation));
        };
    }

    @Override
    public double countWork(Figures figures, String operation) {
        return expect(figures, operation);
    }

    static double expect(Figures figures, String operation) {
        if (figures.isBeside() || !operation.equals(Period.ALL))
            return figures.expect(operation, HangDetector::countAccepted);
        // Silence says nothing about the load, and an instance that was idle may stay so.
        double usual = expectAsIn(figures, figures.reference.usual());
        return figures.proof() == Proof.LASTING
                ? usual
                : Math.min(usual, expectAsIn(figures, figures.reference.latest()));
    }

    private static double expectAsIn(Figures figures, Period then) {
        return then.exposure() == 0 ? 0 : figures.scaleTime(then) * countAccepted(then.total());
    }

    /** A scanner and clients that give up say nothing about the work to expect. */
    private static double countAccepted(Work work) {
        return work.all() - work.refused() - work.abandoned();
    }

    @Override
    public boolean shows(Figures part, String operation) {
        boolean isMissing =
                remaining == ShareDetector.ANY || part.get(operation).all() <= remaining * expect(part, operation);
        if (!isMissing || part.sum().exposure() == 0) return false;
        WorkProgress progress = part.reference.readProgress(part.sum());
        return switch (sign) {
            case STUCK -> progress == WorkProgress.STUCK;
            case NOT_IDLE -> progress != WorkProgress.IDLE;
            case STEADY, NONE ->
                part.kind == WorkKind.REQUESTS
                        || (part.knowsOperations() && !part.sum().incomplete());
        };
    }

    @Override
    public Optional<Measure> measure(Figures window, String operation) {
        double expected = expect(window, operation);
        double completed = window.get(operation).all();
        boolean isTotal = operation.equals(Period.ALL);
        if (!isTotal && sign == Sign.NOT_IDLE && 2 * countGained(window) > expected) return Optional.empty();
        double tested = Math.max(0.5, remaining);
        double scale = isTotal && !window.isBeside() ? window.scaleTime(window.usual()) : window.scale();
        return Measure.of(
                window.toHarm(Symptom.SILENT, operation, expected, completed, 0),
                Proof.scoreLoss(completed, tested * expected, tested * scale));
    }

    /** Returns the successes of routes that the reference hardly serves. Requests move there, as from a login page after a repair. */
    private static double countGained(Figures window) {
        double gained = 0;
        for (String each : window.sum().operations().names()) {
            double count = window.sum().get(each).done();
            if (count > GAIN_FACTOR * (1 + window.expectSuccesses(each))) gained += count;
        }
        return gained;
    }
}
