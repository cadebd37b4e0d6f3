package dev.attune.rollout.agent;

import dev.attune.model.rollout.Answer;
import dev.attune.rollout.record.InstanceState;

/** Orders responses from rejection to agreement, so that the weakest of several can be selected. */
final class AnswerRanking {
    private AnswerRanking() {}

    static int of(Answer.Kind kind) {
        return switch (kind) {
            case REJECTED -> 0;
            case FAILED -> 1;
            case RESTART_NEEDED -> 2;
            case ACCEPTED, PREPARED, APPLIED, REVERTED -> 3;
        };
    }

    /** Of two equally strong answers, the one with a reason is the weaker: it names keys that are not in effect. */
    static boolean isWeaker(Answer one, Answer other) {
        if (of(one.kind()) != of(other.kind())) return of(one.kind()) < of(other.kind());
        return other.reason().isEmpty() && !one.reason().isEmpty();
    }

    static boolean isRefusal(Answer.Kind kind) {
        return of(kind) < 2;
    }

    static InstanceState state(Answer.Kind kind) {
        return switch (kind) {
            case ACCEPTED -> InstanceState.ACCEPTED;
            case REJECTED -> InstanceState.REJECTED;
            case PREPARED -> InstanceState.PREPARED;
            case APPLIED -> InstanceState.APPLIED;
            case FAILED -> InstanceState.FAILED;
            case REVERTED -> InstanceState.REVERTED;
            case RESTART_NEEDED -> InstanceState.RESTART_PENDING;
        };
    }
}
