package dev.attune.consensus;

/** One step of a membership change; one at a time, through the log (G11). */
public sealed interface MembershipChange {
    MemberId member();

    /** Adds a member that follows without a vote, so that it can catch up first. */
    record AddLearner(MemberId member) implements MembershipChange {}

    /**
     * Adds a learner that stores no state. It can become a voter, but never leads or serves reads. Engines without
     * witnesses refuse with FAILED_PRECONDITION.
     */
    record AddWitness(MemberId member) implements MembershipChange {}

    /** Gives a learner that has caught up a vote; refused with FAILED_PRECONDITION while it lags. */
    record Promote(MemberId member) implements MembershipChange {}

    /** Removes a voter or learner; its id is never used again. */
    record Remove(MemberId member) implements MembershipChange {}
}
