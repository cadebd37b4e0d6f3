package dev.attune.config.audit;

import java.util.List;

/**
 * Who or what has stopped a write before it was released. It is part of the {@link WriteResult}.
 *
 * @param by the caller whose command or write has stopped it; empty for Attune
 * @param harmed the applications that made it fail; empty if that is not known
 */
public record StopRecord(Cause cause, String by, List<String> harmed, Repetition repetition) {
    /** The causes of a stop. The names are stored. */
    public enum Cause {
        /** An abort, or a write that replaces it. */
        PERSON,
        /** The writer has taken it back, and may send it again. */
        CANCEL,
        /** A rollout that takes over. */
        OVERRIDE,
        GUARD,
        /** An instance could not apply the release, or vanished while it had it. */
        FAILURE,
        REJECTION,
        /** The source that started it has other values now. */
        SOURCE,
        /** There is a doubt, and no test could settle it. */
        UNTESTED,
        /** A timeout or a limit, which says nothing about the release. */
        INCONCLUSIVE
    }

    /** How the writer is advised to repeat the write. The names are stored. */
    public enum Repetition {
        NONE,
        /** The harm may have had another cause. */
        RETEST,
        /** The harm may be what the writer wants. */
        INTENDED
    }

    public StopRecord {
        harmed = List.copyOf(harmed);
    }

    public static StopRecord of(Cause cause, String by) {
        return new StopRecord(cause, by, List.of(), Repetition.NONE);
    }
}
