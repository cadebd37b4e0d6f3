package dev.attune.rollout.plan;

/** The purpose of a rollout. It is not stored: {@link RolloutPlan#kind} derives it. */
public enum RolloutKind {
    /** A release with the strategy that its author or a rollout policy has chosen. */
    RELEASE,
    /** A restart of instances, which neither changes nor locks its files. */
    RESTART,
    /** An ordinary write that starts with the vote. */
    CHECKED_WRITE,
    /** A checked write whose files were switched before the rollout was stored. */
    PUBLISHED_WRITE,
    /** An ordinary write that goes through a canary. */
    PROTECTED_WRITE;

    /** Returns whether an ordinary write started the rollout, so that other writes of its files wait for it. */
    public boolean isWrite() {
        return this != RELEASE && this != RESTART;
    }

    public boolean changesFiles() {
        return this != RESTART;
    }
}
