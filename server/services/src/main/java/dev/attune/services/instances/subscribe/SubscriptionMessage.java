package dev.attune.services.instances.subscribe;

import dev.attune.model.ErrorCode;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.write.ReleaseEffect;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A message for a subscriber. Messages arrive in order. */
public sealed interface SubscriptionMessage
        permits SharedUpdate, SubscriptionMessage.Step, SubscriptionMessage.Directed, SubscriptionMessage.Ended {

    /** Returns the update that this message delivers. A proposal is none. */
    default Optional<SharedUpdate> findDelivered() {
        if (this instanceof Step step) return Optional.of(step.update());
        return this instanceof SharedUpdate update ? Optional.of(update) : Optional.empty();
    }

    /**
     * An update for a subscriber with receipts.
     *
     * @param openWrites the ids of the undecided writes that the subscriber has after it
     * @param partial whether another step follows at once. A sink that accepts this one must accept that too
     * @param lock the number of the write or rollout that alone has caused it; 0 if there is none, or if the subscriber catches up
     */
    record Step(SharedUpdate update, List<Long> openWrites, boolean partial, long lock)
            implements SubscriptionMessage {}

    /**
     * A rollout directive. It follows every update up to the directive's revision.
     *
     * @param update the proposed update for {@code PREPARE} and {@code DRY_RUN}; otherwise null
     * @param effect see {@link dev.attune.rollout.write.ResultInference#asked}
     * @param write for a {@code COMMIT} to a client without receipts, the id of its write; otherwise 0
     */
    record Directed(
            Directive directive,
            @Nullable SharedUpdate update,
            @Nullable ReleaseEffect effect,
            long write) implements SubscriptionMessage {

        /** Creates a directive whose response needs no interpretation. */
        Directed(Directive directive, @Nullable SharedUpdate update) {
            this(directive, update, null, 0);
        }
    }

    /** The subscription is over and delivers nothing more; subscribing again may help if the code says so. */
    record Ended(ErrorCode code, String message) implements SubscriptionMessage {}
}
