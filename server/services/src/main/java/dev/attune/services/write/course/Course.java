package dev.attune.services.write.course;

import dev.attune.rollout.record.RolloutRecord;

/** What happens next to a write that has passed the gate. {@link CourseChooser} decides, and the delivery carries it out. */
public sealed interface Course {
    /** What a write has in common with an earlier one. */
    enum Overlap {
        /** A key of a write whose outcome is open. That usually ends within milliseconds. */
        KEYS,
        /** A file of a write that is tested, or is ahead in the queue. */
        FILES,
        /** A file of a rollout. */
        ROLLOUT,
        /** An application of a write that is tested, or is ahead in the queue. Guards could not tell which of the two has done harm. */
        APPLICATIONS
    }

    /** The write waits, and is then planned again. */
    record Wait(Overlap overlap) implements Course {}

    /** A tuning step or a test gives way, and the write is then planned again. */
    record Displace(RolloutRecord rollout) implements Course {}

    /** The write fails with this message. */
    record Refuse(String message) implements Course {}

    /** The course of a write whose turn has come. */
    sealed interface Proceed extends Course {
        /** Returns what the writer must know; empty for nothing. */
        default String note() {
            return "";
        }
    }

    /**
     * One transaction makes the releases current.
     *
     * @param lacksVoters whether the write would get a vote if any instance could give one
     */
    record Store(boolean lacksVoters) implements Proceed {}

    /**
     * The instances vote, and the write gets no test.
     *
     * @param inRollout whether the releases are stored first, and a rollout holds the vote
     */
    record Vote(boolean inRollout, String note) implements Proceed {}

    /** The instances vote, and a canary gets the write first. */
    record Test(String note) implements Proceed {}
}
