package dev.attune.workflows.apply;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a prepared file relates to its source's earlier runs.
 *
 * @param stored the file's record
 * @param base null if the file is new, or no source has applied it
 * @param merge null if the source has the content of its base, and that is current, or if the file is only validated
 * @param running the source's changes of the file that are rolling out
 * @param listed whether the source answers for the file's settings
 */
record ManagedState(
        ManagedFile stored,
        @Nullable SourceBase base,
        @Nullable SourceMerge merge,
        List<String> running,
        boolean listed) {
    List<String> listKept() {
        return merge == null ? List.of() : merge.listKept();
    }

    List<String> listOverwritten() {
        return merge == null ? List.of() : merge.listOverwritten();
    }

    List<String> listUncompared() {
        return merge == null ? List.of() : merge.listUncompared();
    }

    /** Returns whether the source has changed, although that changes nothing in the file. */
    boolean hasCaughtUp() {
        return merge != null && merge.outdatesBase();
    }

    /** Returns whether the record needs an update. Moving the base to the current release saves it from the retention. */
    boolean isOutdated(long current) {
        return hasCaughtUp()
                || listed != stored.listed()
                || (base != null && base.release().release().number() != current);
    }
}
