package dev.attune.health.compare;

import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import java.util.Optional;

/**
 * Finds that some instances make many more calls than the others for the same work.
 *
 * @param factor of the expected calls
 */
record VolumeDetector(double factor) implements Detector {
    /** The factor that must be certain. Calls come in bursts, so their number varies more than that of requests. */
    private static final double CERTAIN_FACTOR = 1.5;

    /** With a smaller share of the earlier calls, they are falling, as while a cache fills. */
    private static final double KEPT_SHARE_MIN = 0.7;

    private static final int USUAL_CALLS_MIN = 5;

    @Override
    public Symptom symptom() {
        return Symptom.MULTIPLIES;
    }

    /** A callee that only the observed instances have is new, and has not multiplied. */
    @Override
    public boolean applies(Figures all, String operation) {
        return all.isBeside()
                && all.reference.covers(operation)
                && all.usual().get(operation).all() >= USUAL_CALLS_MIN
                && !all.sum().incomplete();
    }

    @Override
    public double countWork(Figures figures, String operation) {
        return figures.get(operation).all();
    }

    private static double scale(Figures figures) {
        return figures.observed.weight()
                * figures.sum().exposure()
                / figures.usual().exposure();
    }

    @Override
    public boolean shows(Figures part, String operation) {
        return countWork(part, operation)
                > factor * scale(part) * part.usual().get(operation).all();
    }

    @Override
    public Optional<Measure> measure(Figures window, String operation) {
        double calls = countWork(window, operation);
        double others = window.usual().get(operation).all();
        double expected = scale(window) * others;
        // One instance may always have made most of the calls, as the leader of a job does.
        Period past = window.earlier().limitTo(window.observed.instances());
        double before =
                past.exposure() == 0 ? 0 : window.scaleTime(past) * past.total().all();
        if (2 * (countWork(window, Period.ALL) - before) < calls - expected) return Optional.empty();
        int half =
                window.listSteps().size() / window.reference.stepsPerReport() / 2 * window.reference.stepsPerReport();
        boolean isFalling = countWork(window.select(half, 0), operation)
                < KEPT_SHARE_MIN * countWork(window.select(half, half), operation);
        double score = Proof.scoreExcess(calls, others, CERTAIN_FACTOR * scale(window));
        return Measure.of(
                window.toHarm(Symptom.MULTIPLIES, operation, expected, calls, calls),
                isFalling ? Math.min(score, Proof.SUSPECTED.score()) : score);
    }
}
