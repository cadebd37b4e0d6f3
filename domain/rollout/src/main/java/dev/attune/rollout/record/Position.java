package dev.attune.rollout.record;

/**
 * The phase, step and stage of a rollout.
 *
 * @param step counts the record's transitions, from 1; directives and responses carry it (R6)
 * @param stage the index of the current or last stage of a progressive rollout, from 0; -1 before the first, and once a release to all instances is undone
 * @param bound in {@link Phase#STAGE}, the highest {@link CohortOrder position} in the cohort; otherwise -1
 */
public record Position(Phase phase, long step, int stage, long bound) {
    public Position {
        if (step < 1) throw new IllegalArgumentException("step: " + step + " (expected: >= 1)");
        if (stage < -1) throw new IllegalArgumentException("stage: " + stage + " (expected: >= -1)");
        if (bound < -1) throw new IllegalArgumentException("bound: " + bound + " (expected: >= -1)");
        if (phase == Phase.STAGE && stage < 0)
            throw new IllegalArgumentException("stage: " + stage + " (expected: >= 0 in STAGE)");
        if (phase != Phase.STAGE && bound != -1)
            throw new IllegalArgumentException("bound: " + bound + " (expected: -1 outside of STAGE)");
    }
}
