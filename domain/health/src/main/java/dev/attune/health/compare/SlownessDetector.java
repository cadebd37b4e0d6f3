package dev.attune.health.compare;

import dev.attune.health.work.Period;
import dev.attune.health.work.Slowdown;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import java.util.Optional;

/**
 * Finds that work takes longer. A long poll can hide the slowness of other operations in the total, so the table compares each alone too.
 *
 * @param seconds the rise in the duration that is tolerated at any factor
 */
record SlownessDetector(double factor, double seconds) implements Detector {
    private static final int USUAL_WORK_MIN = 10;

    @Override
    public Symptom symptom() {
        return Symptom.SLOWS;
    }

    @Override
    public boolean applies(Figures all, String operation) {
        // The write may be an attempt to end a slowdown.
        return all.proof() != Proof.LASTING
                || (!all.reference.isTooShort()
                        && all.usual().get(operation).timed() >= USUAL_WORK_MIN
                        && !isSlow(Slowdown.measure(operation, all.earlier(), all.usual())));
    }

    @Override
    public double countWork(Figures figures, String operation) {
        return compare(figures, operation).count();
    }

    @Override
    public boolean shows(Figures part, String operation) {
        return isSlow(compare(part, operation));
    }

    private boolean isSlow(Slowdown found) {
        return found.count() > 0 && found.actual() >= found.limit(factor, seconds);
    }

    private static Slowdown compare(Figures figures, String operation) {
        Period earlier = figures.isBeside() || figures.proof() == Proof.LASTING ? Period.NONE : figures.earlier();
        return operation.equals(Period.ALL)
                ? Slowdown.measure(operation, figures.sum(), figures.usual(), earlier)
                : Slowdown.of(figures.get(operation), figures.usual().get(operation), earlier.get(operation));
    }

    @Override
    public Optional<Measure> measure(Figures window, String operation) {
        Slowdown found = compare(window, operation);
        double mean = found.actual() / found.count();
        Work others = window.isLastingOtherWork() ? window.sumOthers().get(operation) : Work.NONE;
        if (2 * others.meanSeconds() > mean) return Optional.empty();
        double error = StrictMath.sqrt(found.variance()) / found.expected();
        // A wait needs only a certain slowdown that is measured beyond the limit.
        return Measure.of(
                window.toHarm(Symptom.SLOWS, operation, found.expected() / found.count(), mean, found.count()),
                Math.max(
                        StrictMath.log(found.actual() / found.limit(factor, seconds)) / error,
                        Math.min(Proof.SUSPECTED.score(), StrictMath.log(found.factor()) / error - 1)));
    }
}
