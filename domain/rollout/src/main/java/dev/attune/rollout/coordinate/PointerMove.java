package dev.attune.rollout.coordinate;

import dev.attune.model.config.Coordinate;
import dev.attune.rollout.record.InstanceRef;
import java.util.List;

/**
 * An update of a file's pointer. The host applies it atomically with the rollout's record. If the pointer's state
 * differs from {@code from}, the whole transition fails.
 *
 * @param from the expected state
 * @param stable the release that becomes current; 0 for none
 * @param rollout the rollout that locks the file afterwards; 0 for none
 * @param cohortRelease the release that {@code cohort} gets instead, which takes precedence over all other rules; 0 for
 *     no file; {@link #NO_COHORT} if there is no cohort
 * @param cohort the instances, sorted by name; empty with {@link #NO_COHORT}
 */
public record PointerMove(
        FilePointerState from, long stable, long rollout, long cohortRelease, List<InstanceRef> cohort) {
    /** The value of {@code cohortRelease} when there is no cohort. */
    public static final long NO_COHORT = -1;

    public PointerMove {
        cohort = List.copyOf(cohort);
        if (stable < 0) throw new IllegalArgumentException("stable: " + stable + " (expected: >= 0)");
        if (rollout < 0) throw new IllegalArgumentException("rollout: " + rollout + " (expected: >= 0)");
        if (cohortRelease < NO_COHORT)
            throw new IllegalArgumentException("cohortRelease: " + cohortRelease + " (expected: >= -1)");
        if (cohortRelease == NO_COHORT && !cohort.isEmpty())
            throw new IllegalArgumentException("cohort: " + cohort.size() + " (expected: empty without a release)");
    }

    /** Returns a move without a cohort. */
    public static PointerMove ofAll(FilePointerState from, long stable, long rollout) {
        return new PointerMove(from, stable, rollout, NO_COHORT, List.of());
    }

    public Coordinate file() {
        return from.file();
    }
}
