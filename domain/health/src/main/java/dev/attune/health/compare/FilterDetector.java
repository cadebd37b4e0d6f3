package dev.attune.health.compare;

import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import java.util.Optional;

/**
 * Finds the route whose requests a filter answers. Spring Security, for one, responds before a route is matched, so the successes of the route
 * vanish while about as many unmatched responses appear.
 *
 * @param remaining the share of the expected successes that may be left
 */
record FilterDetector(Symptom symptom, double remaining) implements Detector {
    /** Far more unmatched responses than lost successes are a scanner's, and would fit the loss of any route. */
    private static final double SIMILAR = 2;

    @Override
    public boolean applies(Figures all, String operation) {
        return all.proof() != Proof.LASTING
                || (all.listSteps().getLast().get(operation).all() == 0
                        && all.earlier().get(operation).all() > 0
                        && all.isComparable(operation));
    }

    @Override
    public double countWork(Figures figures, String operation) {
        return figures.expectSuccesses(operation);
    }

    @Override
    public boolean shows(Figures part, String operation) {
        double expected = part.expectSuccesses(operation);
        double successes = part.countSuccesses(operation);
        if (!(expected > 0 && successes <= remaining * expected)) return false;
        // Without a statistical proof, all of the route's requests must have moved, also those that it used to refuse.
        boolean isWhole = !part.proof().isStatistical();
        if (isWhole && part.get(operation).all() > 0) return false;
        double ratio = part.countUnmatchedExcess(symptom)
                / (isWhole ? part.expect(operation, Work::all) : expected - successes);
        return ratio > (1 - remaining) / SIMILAR && (ratio < SIMILAR || !isWhole);
    }

    @Override
    public Optional<Measure> measure(Figures window, String operation) {
        double expected = window.expectSuccesses(operation);
        double successes = window.countSuccesses(operation);
        double excess = window.countUnmatchedExcess(symptom);
        double unmatched = window.countUnmatched(symptom, window.sum());
        double rise = Proof.scoreExcess(unmatched, (unmatched - excess) / window.scale(), window.scale());
        double loss = Proof.scoreLoss(successes, (1 - ShareDetector.LOAD_ERROR) * expected, window.scale());
        double score = Math.min(loss, rise);
        if (excess < SIMILAR * (expected - successes)) score = Math.min(StrictMath.hypot(loss, rise), 2 * score);
        double lost = Math.min(excess, expected - successes);
        return Measure.of(
                window.toHarm(
                        symptom,
                        operation,
                        symptom.measureShare(window.readUsual(operation)),
                        lost / (lost + successes),
                        lost + successes),
                loss < Proof.CERTAIN.score() - 1 ? Math.min(score, Proof.SUSPECTED.score()) : score);
    }
}
