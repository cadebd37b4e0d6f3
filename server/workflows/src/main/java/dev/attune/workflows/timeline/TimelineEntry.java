package dev.attune.workflows.timeline;

import dev.attune.config.diff.KeyDiff;
import dev.attune.model.config.Coordinate;
import dev.attune.services.autopilot.Decided;
import dev.attune.services.outcomes.HistoryGap;
import java.util.List;

/**
 * Something that happened to a file.
 *
 * @param what the kind of a release, {@code DELETED}, the outcome of a decision, or the phase that a rollout is in or ended with
 * @param number of the release; 0 when none was made
 * @param replaced the release that the keys are compared with; 0 for none
 * @param keys that are others since; secrets are masked
 * @param outcome whether the release became current, as the API names it; empty when no release was made
 * @param by what it was brought about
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
     * What brought a release.
     *
     * @param rollout its number; 0 for none
     * @param change its id; empty for none
     * @param policy its name; empty for none
     * @param decision of the policy; 0 for none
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
