package dev.attune.health.verdict;

import java.util.List;

/**
 * The evidence for a stage so far.
 *
 * @param guards the measurements of each guard
 * @param canaries the status of the instances that have the new release
 * @param newErrors the error templates that were first seen after the change
 * @param elapsedMillis the time since the canaries acknowledged the release
 * @param changedBeside another change within ten minutes, such as a deployment; empty for none
 */
public record StageEvidence(
        List<GuardEvidence> guards,
        Canaries canaries,
        List<NewError> newErrors,
        long elapsedMillis,
        String changedBeside) {
    public StageEvidence {
        guards = List.copyOf(guards);
        newErrors = List.copyOf(newErrors);
        if (elapsedMillis < 0)
            throw new IllegalArgumentException("elapsedMillis: " + elapsedMillis + " (expected: >= 0)");
    }

    /**
     * The counts of a stage's canaries.
     *
     * @param planned how many were selected
     * @param acknowledged how many applied the release
     * @param lost how many disconnected or restarted within a minute after that
     * @param rejected how many rejected the release
     */
    public record Canaries(int planned, int acknowledged, int lost, int rejected) {
        public Canaries {
            if (planned < 1 || acknowledged < 0 || lost < 0 || rejected < 0 || acknowledged > planned)
                throw new IllegalArgumentException("canaries: " + planned + " planned, " + acknowledged
                        + " acknowledged, " + lost + " lost, " + rejected
                        + " rejected (expected: counts of those planned)");
        }
    }

    /**
     * An error template that was not known before the change.
     *
     * @param template its id, and its text if that is known
     * @param canaryLines the number of lines on canaries
     * @param fails whether it is frequent on the canaries, and absent from the baseline group
     */
    public record NewError(String template, long canaryLines, boolean fails) {}
}
