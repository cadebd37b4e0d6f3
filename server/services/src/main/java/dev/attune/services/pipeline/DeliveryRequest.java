package dev.attune.services.pipeline;

import dev.attune.config.settings.WriteStrategy;
import org.jspecify.annotations.Nullable;

/** What a writer has declared about the delivery of its batch. */
public record DeliveryRequest(@Nullable WriteStrategy strategy, String change) {
    public static DeliveryRequest direct(@Nullable WriteStrategy strategy, String change) {
        return new DeliveryRequest(strategy, change);
    }
}
