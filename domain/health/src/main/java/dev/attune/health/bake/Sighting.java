package dev.attune.health.bake;

import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;

/**
 * Harm that the rule has found in the newest steps.
 *
 * @param onsetStep when it had begun at the latest
 * @param excuse the excuse of a write that covers all of it; otherwise {@code NONE}
 * @param write the write that the evidence itself names: the report of deaths does, and so does a test that the same harm has failed; otherwise 0
 */
record Sighting(Harm harm, long onsetStep, WriteExcuse excuse, long write) {
    static Sighting of(Found found, long lastStep) {
        return of(found.harm(), lastStep - found.stepsSinceOnset());
    }

    static Sighting of(Harm harm, long onsetStep) {
        return new Sighting(harm, onsetStep, WriteExcuse.NONE, 0);
    }

    Sighting naming(long culprit) {
        return new Sighting(harm, onsetStep, excuse, culprit);
    }

    boolean isExcused() {
        return excuse != WriteExcuse.NONE;
    }
}
