package dev.attune.cli.apply;

import dev.attune.api.apply.SourceRollout;

/** Tells people what a run of {@code apply} or {@code promote} does to a running rollout. */
public final class RolloutNotes {
    private RolloutNotes() {}

    /** @param done false for a dry run */
    public static String describe(SourceRollout rollout, boolean done) {
        if (!rollout.obsolete()) return "Rollout " + rollout.number() + " has the values of the source, and goes on.";
        return (done ? "Stopped rollout " : "This stops rollout ") + rollout.number()
                + ", because the source has other values now.";
    }
}
