package dev.attune.services.undo;

import java.util.Map;

/** What the author of a rollback means by its earlier release. */
public sealed interface RollbackIntent {
    /** Goes back to that release. */
    record ToRelease() implements RollbackIntent {}

    /**
     * Goes back to a time at which that release was current.
     *
     * @param timeMillis epoch milliseconds
     * @param keptSecrets maps each secret whose rotation stays to the release that has its value
     */
    record ToTime(long timeMillis, Map<String, Long> keptSecrets) implements RollbackIntent {
        public ToTime {
            keptSecrets = Map.copyOf(keptSecrets);
        }
    }

    /**
     * Undoes the write that replaced that release.
     *
     * @param release the release of the write; 0 if it deleted the file
     * @param keepsLaterValues whether keys that a later write has changed keep their values. Otherwise they are a conflict
     */
    record Undo(long release, boolean keepsLaterValues) implements RollbackIntent {}
}
