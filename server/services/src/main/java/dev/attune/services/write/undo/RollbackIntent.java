package dev.attune.services.write.undo;

import java.util.Set;

/** What the author of a rollback means by its earlier release. */
public sealed interface RollbackIntent {
    /** Goes back to that release. */
    record ToRelease() implements RollbackIntent {}

    /**
     * Goes back to a time at which that release was current.
     *
     * @param timeMillis epoch milliseconds
     * @param keptSecrets the secrets and user names that keep their current values
     */
    record ToTime(long timeMillis, Set<String> keptSecrets) implements RollbackIntent {
        public ToTime {
            keptSecrets = Set.copyOf(keptSecrets);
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
