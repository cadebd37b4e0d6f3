package dev.attune.rollout.rules;

import dev.attune.model.rollout.Answer;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.PhaseDirectives;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.rollout.record.TargetCause;
import java.util.Optional;

/**
 * The response of one instance in the current step of a write. It travels between versions, so its fields must stay compatible.
 *
 * @param instance the name in messages, such as {@code orders/orders-1}
 */
public record Response(String application, String instance, State state, String reason) {

    /** What the instance has said so far. */
    public enum State {
        /** The step waits for it. */
        AWAITED,
        /** It is not waited for, because it has disconnected or did not vote in time. */
        SILENT,
        AGREED,
        ABSTAINED,
        REJECTED,
        FAILED,
        RESTART_NEEDED;

        public boolean objects() {
            return this == REJECTED || this == FAILED;
        }

        public boolean hasNotResponded() {
            return this == AWAITED || this == SILENT;
        }
    }

    /** Returns the response that a rollout has stored for a target. */
    static Response of(RolloutRecord record, InstanceRef instance, InstanceProgress progress) {
        State state = switch (progress.state()) {
            case REJECTED -> State.REJECTED;
            case FAILED -> State.FAILED;
            case LOST -> State.SILENT;
            case RESTART_PENDING, RESTARTING -> State.RESTART_NEEDED;
            case OFFERED, ACCEPTED, PREPARED, APPLIED, REVERTED -> {
                if (PhaseDirectives.of(record, instance, progress).isPresent()) yield State.AWAITED;
                yield progress.abstains() || progress.isNonVoter() ? State.ABSTAINED : State.AGREED;
            }
        };
        return new Response(
                instance.application(),
                instance.toString(),
                state,
                state == State.AGREED
                        ? progress.notInEffect()
                        : progress.findAbstention().orElse(progress.reason()));
    }

    public Response with(State next, String why) {
        return new Response(application, instance, next, why);
    }

    /** Returns this response after a lost connection. */
    public Response toVanished() {
        return with(State.SILENT, StoredReasons.DISCONNECTED);
    }

    /** Returns whether the instance has the release, but cannot confirm it. */
    boolean isOnlyDelivered() {
        return state == State.ABSTAINED
                && StoredReasons.readTargetCause(InstanceState.APPLIED, reason) == TargetCause.NO_VOTE;
    }

    public boolean hasVanished() {
        return state == State.SILENT && StoredReasons.isDisconnection(reason);
    }

    public Response with(Answer answer) {
        Optional<String> abstention = answer.findAbstention();
        if (abstention.isPresent()) return with(State.ABSTAINED, abstention.get());
        State next = switch (answer.kind()) {
            case REJECTED -> State.REJECTED;
            case FAILED -> State.FAILED;
            case RESTART_NEEDED -> State.RESTART_NEEDED;
            case ACCEPTED, PREPARED, APPLIED, REVERTED -> State.AGREED;
        };
        return with(next, answer.reason());
    }
}
