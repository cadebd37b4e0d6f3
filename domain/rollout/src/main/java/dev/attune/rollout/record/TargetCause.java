package dev.attune.rollout.record;

import dev.attune.model.rollout.Answer;

/**
 * Why a target is in its state. Decisions use this type, and never the wording of a reason.
 *
 * <p>Wire-stable: a cause is stored as the start of the reason, which only {@link StoredReasons} reads.
 */
public enum TargetCause {
    /** It stopped in an orderly way. */
    LEFT("it shut down; the rollout goes on without it"),
    /** It stopped in an orderly way during a stage, but without a signal. */
    ENDED_ITSELF("it shut down without a signal"),
    /** A new process stopped in an orderly way before it had confirmed the release. */
    LEFT_AT_START("it started with the release and shut down"),
    /** Its old process hangs, or its supervisor has started no new one. */
    STALLED("it did not restart: no new process started within "),
    /** A supervisor has vanished during its turn. */
    MISSED_TURN("it did not restart: its host vanished: "),
    /** It was lost before any of its processes ran the release. */
    DIED_BEFORE_TURN("it did not restart: "),
    /** A newcomer did not apply the release, which does not count against it. */
    EXCUSED_NEWCOMER("it joined during the rollout and "),
    /** It did not respond to a roll call while it did not have the release. */
    STUCK("it was unresponsive before it got the release, for "),
    /** It abstained because it was starting. */
    STARTING("abstains: " + Answer.STARTING),
    /** See {@link Answer#NOT_SWITCHED}. */
    NOT_SWITCHED("abstains: " + Answer.NOT_SWITCHED),
    /** The restart of another instance waits for this one, so its node reports the end of its start. */
    START_AWAITED("a restart waits until it has started"),
    /** Its node has reported the end of its start. */
    STARTED("it has started"),
    /** It does not vote, so the coordinator responds for it. It keeps this cause in every state but {@code LOST}. */
    NO_VOTE("it neither votes nor confirms a release"),
    /** No decision depends on the reason. */
    OTHER("");

    private final String stored;

    TargetCause(String stored) {
        this.stored = stored;
    }

    /** Returns the reason to store for this cause. A detail may be appended. */
    public String encode() {
        return stored;
    }

    public boolean isOrderlyStop() {
        return this == LEFT || this == ENDED_ITSELF || this == LEFT_AT_START;
    }

    public boolean isMissedRestart() {
        return this == STALLED || this == MISSED_TURN || this == DIED_BEFORE_TURN;
    }
}
