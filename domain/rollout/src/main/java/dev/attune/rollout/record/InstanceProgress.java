package dev.attune.rollout.record;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.ClientSentences;
import java.util.Optional;

/**
 * The stored progress of one target.
 *
 * @param reason the cause of a refusal or an abstention, or the keys of an applied release that are not in effect;
 *     retained after a rollback; otherwise empty
 * @param step the record's step at which the state was written
 * @param timeMillis the time of the write in epoch milliseconds, on the writer's clock; for display only
 * @param restarted whether the rollout has told the instance to restart
 * @param dropped whether the rollout goes on without this {@code LOST} instance, as after an orderly stop
 * @param starts in a rollout with restarts: 0 until a process has started with the release, and then one more than the killed starts
 */
public record InstanceProgress(
        InstanceState state,
        String reason,
        long step,
        long timeMillis,
        boolean restarted,
        boolean dropped,
        TargetPlacement placement,
        int starts) {
    /** Creates the progress of an instance of which no process has started with the release. */
    public InstanceProgress(
            InstanceState state,
            String reason,
            long step,
            long timeMillis,
            boolean restarted,
            boolean dropped,
            TargetPlacement placement) {
        this(state, reason, step, timeMillis, restarted, dropped, placement, 0);
    }

    /** Creates the progress of an instance that has been a target since the rollout began. */
    public InstanceProgress(InstanceState state, String reason, long step, long timeMillis, boolean restarted) {
        this(state, reason, step, timeMillis, restarted, false, TargetPlacement.INITIAL);
    }

    /** Creates the progress of an instance that was not restarted. */
    public InstanceProgress(InstanceState state, String reason, long step, long timeMillis) {
        this(state, reason, step, timeMillis, false);
    }

    public InstanceProgress {
        if (reason.length() > Answer.REASON_MAX) reason = reason.substring(0, Answer.REASON_MAX);
        if (step < 1) throw new IllegalArgumentException("step: " + step + " (expected: >= 1)");
        if (starts < 0) throw new IllegalArgumentException("starts: " + starts + " (expected: >= 0)");
        if (timeMillis < 0) throw new IllegalArgumentException("timeMillis: " + timeMillis + " (expected: >= 0)");
    }

    /** Returns the next progress of the same instance. */
    public InstanceProgress advance(InstanceState next, String why, long atStep, long nowMillis) {
        return new InstanceProgress(
                next, why, atStep, nowMillis, restarted || next == InstanceState.RESTARTING, false, placement, starts);
    }

    public InstanceProgress withPlacement(TargetPlacement other) {
        return new InstanceProgress(state, reason, step, timeMillis, restarted, dropped, other, starts);
    }

    public InstanceProgress withStarts(int count, long atStep) {
        return new InstanceProgress(state, reason, atStep, timeMillis, restarted, dropped, placement, count);
    }

    public TargetCause cause() {
        return StoredReasons.readTargetCause(state, reason);
    }

    /** Returns whether the instance gets releases without votes or confirmations. {@code APPLIED} then means that one was delivered. */
    public boolean isNonVoter() {
        return cause() == TargetCause.NO_VOTE;
    }

    /** Returns whether nothing shows yet that the instance has completed its start. */
    public boolean mayBeStarting() {
        if (isNonVoter()) return false;
        return cause() == TargetCause.STARTING || (state == InstanceState.OFFERED && cause() != TargetCause.STARTED);
    }

    /** Returns whether the instance has {@linkplain TargetPlacement#NEWCOMER joined late}. Once it is restarted, it counts like any other. */
    public boolean isNewcomer() {
        return placement.place() == TargetPlacement.NEWCOMER && !restarted;
    }

    /** Returns why the instance abstained in its last response; empty if it did not. */
    public Optional<String> findAbstention() {
        return state.isRefusal() ? Optional.empty() : ClientSentences.findAbstention(reason);
    }

    public boolean abstains() {
        return findAbstention().isPresent();
    }

    /** Returns why an applied release is not in effect, such as keys that need a restart; empty if it is in effect. */
    public String notInEffect() {
        return state == InstanceState.APPLIED && !isNonVoter()
                ? findAbstention().orElse(ClientSentences.withoutUnchecked(reason))
                : "";
    }

    /** Returns whether a process may have started with the release, and has not gone back. */
    public boolean mayRunRelease() {
        return (restarted || starts > 0) && state != InstanceState.REVERTED;
    }

    public boolean isBackFromRestart() {
        return restarted && state == InstanceState.APPLIED;
    }
}
