package dev.attune.workflows.timeline;

import dev.attune.config.diff.KeyDiff;
import dev.attune.model.config.Coordinate;
import dev.attune.services.autopilot.Decided;
import dev.attune.services.outcomes.HistoryGap;
import java.util.List;

/**
 * An event in the history of a file.
 *
 * @param what the kind of a release, {@code DELETED}, the outcome of a decision, or the current or final phase of a
 *     rollout
 * @param number the number of the release; 0 if none was created
 * @param replaced the release that the keys are compared with; 0 for none
 * @param keys the changed keys; secrets are masked
 * @param outcome whether the release became current, as the API names it; empty if no release was created
 * @param by the cause of the event
 */
public record TimelineEntry(
        long atMillis,
        Coordinate file,
        String what,
        String author,
        String text,
        long number,
        long replaced,
        List<KeyDiff.Entry> keys,
        Origin by,
        String outcome) {
    /** Returns the entry for the missing release that this entry replaced. */
    TimelineEntry toGap() {
        return new TimelineEntry(
                atMillis, file, HistoryGap.KIND, "", HistoryGap.describe(replaced), 0, 0, List.of(), Origin.NONE, "");
    }

    /**
     * The cause of a release.
     *
     * @param rollout the rollout's number; 0 for none
     * @param change the change's id; empty for none
     * @param policy the policy's name; empty for none
     * @param decision the number of the policy's decision; 0 for none
     * @param canaryMillis when a promoted release was written for its canary rule; 0 for other releases
     */
    public record Origin(
            long rollout, String change, String policy, long decision, long canaryMillis, boolean emergency) {
        static final Origin NONE = new Origin(0, "", "", 0, 0, false);

        Origin ofRollout(long number) {
            return new Origin(number, change, policy, decision, canaryMillis, emergency);
        }

        Origin ofRelease(long canarySinceMillis, boolean inEmergency) {
            return new Origin(rollout, change, policy, decision, canarySinceMillis, inEmergency);
        }

        Origin ofChange(String id) {
            return new Origin(rollout, id, policy, decision, canaryMillis, emergency);
        }

        Origin ofDecision(Decided made) {
            return new Origin(rollout, change, made.policy(), made.number(), canaryMillis, emergency);
        }
    }

    TimelineEntry withKeys(List<KeyDiff.Entry> changed) {
        return new TimelineEntry(atMillis, file, what, author, text, number, replaced, changed, by, outcome);
    }
}
