package dev.attune.services.votes;

import dev.attune.model.rollout.Answer;
import java.util.Optional;

/**
 * The response of one instance in the current step of a round.
 *
 * @param instance the name in messages, such as {@code orders/orders-1}
 */
record Response(String application, String instance, State state, String reason) {
    enum State {
        /** The step waits for it. */
        AWAITED,
        /** It is not waited for, because it has disconnected or did not vote in time. */
        SILENT,
        AGREED,
        ABSTAINED,
        REJECTED,
        FAILED,
        RESTART_NEEDED;

        boolean objects() {
            return this == REJECTED || this == FAILED;
        }

        boolean hasNotResponded() {
            return this == AWAITED || this == SILENT;
        }
    }

    Response with(State next, String why) {
        return new Response(application, instance, next, why);
    }

    Response with(Answer answer) {
        Optional<String> abstention = answer.findAbstention();
        if (abstention.isPresent()) return with(State.ABSTAINED, abstention.get());
        State next =
                switch (answer.kind()) {
                    case REJECTED -> State.REJECTED;
                    case FAILED -> State.FAILED;
                    case RESTART_NEEDED -> State.RESTART_NEEDED;
                    case ACCEPTED, PREPARED, APPLIED, REVERTED -> State.AGREED;
                };
        return with(next, answer.reason());
    }
}
