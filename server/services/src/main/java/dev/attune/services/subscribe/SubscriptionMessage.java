package dev.attune.services.subscribe;

import dev.attune.model.ErrorCode;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.write.ReleaseEffect;
import org.jspecify.annotations.Nullable;

/** A message for a subscriber. Messages arrive in order. */
public sealed interface SubscriptionMessage
        permits SharedUpdate, SubscriptionMessage.Directed, SubscriptionMessage.Ended {

    /**
     * A rollout directive. It follows every update up to the directive's revision.
     *
     * @param update the proposed update for {@code PREPARE} and {@code DRY_RUN}; otherwise null
     * @param effect see {@link dev.attune.rollout.write.ReleaseEvidence#asked}
     */
    record Directed(Directive directive, @Nullable SharedUpdate update, @Nullable ReleaseEffect effect)
            implements SubscriptionMessage {}

    /** The subscription is over and delivers nothing more; subscribing again may help if the code says so. */
    record Ended(ErrorCode code, String message) implements SubscriptionMessage {}
}
