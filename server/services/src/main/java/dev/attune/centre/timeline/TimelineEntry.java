package dev.attune.centre.timeline;

import dev.attune.config.diff.KeyDiff;
import dev.attune.model.config.Coordinate;
import java.util.List;

/**
 * Something that happened to a file.
 *
 * @param what the kind of a release, the outcome of a decision, or the phase that a rollout is in or ended with
 * @param number of the release; 0 when none was made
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
        List<KeyDiff.Entry> keys,
        Origin by,
        String outcome) {
    /**
     * What brought a release.
     *
     * @param rollout its number; 0 for none
     * @param change its id; empty for none
     * @param policy its name; empty for none
     * @param decision of the policy; 0 for none
     */
    public record Origin(long rollout, String change, String policy, long decision) {
        static final Origin NONE = new Origin(0, "", "", 0);

        Origin ofRollout(long number) {
            return new Origin(number, change, policy, decision);
        }

        Origin ofChange(String id) {
            return new Origin(rollout, id, policy, decision);
        }

        Origin ofDecision(Decided made) {
            return new Origin(rollout, change, made.policy(), made.number());
        }
    }

    TimelineEntry withKeys(List<KeyDiff.Entry> changed) {
        return new TimelineEntry(atMillis, file, what, author, text, number, changed, by, outcome);
    }
}
