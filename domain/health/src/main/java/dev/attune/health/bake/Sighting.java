package dev.attune.health.bake;

import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;

/**
 * Harm that the rule has found in the newest steps.
 *
 * @param onsetStep when it had begun at the latest
 * @param excuse the excuse of a write that covers all of it; otherwise {@code NONE}
 */
record Sighting(Harm harm, long onsetStep, WriteExcuse excuse) {
    static Sighting of(Found found, long lastStep) {
        return new Sighting(found.harm(), lastStep - found.stepsSinceOnset(), WriteExcuse.NONE);
    }

    boolean isExcused() {
        return excuse != WriteExcuse.NONE;
    }
}
