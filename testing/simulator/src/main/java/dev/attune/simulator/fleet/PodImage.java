package dev.attune.simulator.fleet;

import dev.attune.model.config.Coordinate;
import java.util.Map;

/** The code that an instance runs. */
enum PodImage {
    /** Accepts every release. */
    FIRST,
    /** Rejects {@link #DISPUTED}, and cannot start with it. */
    SECOND,
    /** Exits without a signal soon after it has switched to {@link #DISPUTED}. */
    QUITTING,
    /** Never starts. */
    BROKEN,
    /** Cannot start until any file has a second release. */
    NEEDS_REPAIR;

    /** A release of the first file. */
    private static final long DISPUTED = 2;

    static boolean isDisputed(Map<Coordinate, Long> state) {
        return state.getOrDefault(Coordinates.FILES.get(0), 0L) == DISPUTED;
    }

    boolean rejects(Map<Coordinate, Long> state) {
        return this == SECOND && isDisputed(state);
    }

    boolean failsStart(Map<Coordinate, Long> state) {
        return this == BROKEN
                || rejects(state)
                || (this == NEEDS_REPAIR && state.values().stream().allMatch(release -> release == 1));
    }
}
