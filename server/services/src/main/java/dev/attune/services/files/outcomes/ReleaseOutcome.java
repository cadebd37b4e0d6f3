package dev.attune.services.files.outcomes;

import dev.attune.config.audit.WriteResult;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Whether a release became the current release of its file.
 *
 * @param timeMillis when it became current, or else when it was written; epoch milliseconds
 * @param replaced the release that was current just before that time; 0 for none
 * @param deletion the deletion of the file before the next release was written; null if there was none
 * @param result the outcome of its rollout, or of its failed write; null if neither is retained
 * @param stopped whether a test or a person has ended that rollout
 * @param copy null unless it is a merged copy
 * @param hidden whether another release stands for the same write. A copy stands for its original only if it became current instead
 */
public record ReleaseOutcome(
        State state,
        long timeMillis,
        long replaced,
        @Nullable Deletion deletion,
        WriteResult.@Nullable Outcome result,
        boolean stopped,
        @Nullable Copy copy,
        boolean hidden) {
    /**
     * The two releases that a merged copy was made from.
     *
     * @param original the first release of its canary rule or rollout; 0 if that is not known
     */
    public record Copy(long original, long mergedWith) {}

    /**
     * The deletion of a file. Creating the file again overwrites the time and the author of a direct deletion.
     *
     * @param release the release that was current until the deletion
     * @param timeMillis epoch milliseconds; the latest possible time if the time was overwritten
     * @param author empty if it was overwritten
     * @param rollout the rollout that deleted the file; 0 for none
     */
    public record Deletion(long release, long timeMillis, String author, String message, long rollout) {
        /** The name of the event in timelines. */
        public static final String EVENT = "DELETED";
    }

    /** The possible outcomes. */
    public enum State {
        /** The release is current, or was current until another replaced it. */
        RELEASED,
        /** Only the instances of a canary rule got the release. */
        GRAY,
        /** The rollout of the release has not switched all instances yet. */
        PENDING,
        /** The rollout of the release was aborted or rolled back. */
        ABORTED;

        /** Returns the name in the API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean wasCurrent() {
        return state == State.RELEASED;
    }
}
