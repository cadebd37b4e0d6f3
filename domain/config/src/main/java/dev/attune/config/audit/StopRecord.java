package dev.attune.config.audit;

import dev.attune.model.rollout.StopCause;
import java.util.List;

/**
 * Who or what has stopped a write before it was released. It is part of the {@link WriteResult}.
 *
 * @param by the caller whose command or write has stopped it; empty for Attune
 * @param harmed the applications that made it fail; empty if that is not known
 */
public record StopRecord(StopCause cause, String by, List<String> harmed, Repetition repetition) {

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

    public static StopRecord of(StopCause cause, String by) {
        return new StopRecord(cause, by, List.of(), Repetition.NONE);
    }
}
