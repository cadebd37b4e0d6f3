package dev.attune.api.notify;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** One notification for one receiver. */
public record DeliveryResponse(
        String id,
        String time,

        @JsonPropertyDescription("Empty for the webhook of a rollout.")
        String channel,

        String destination,
        String event,
        String summary,

        @JsonPropertyDescription("pending, delivered or failed")
        String state,

        int attempts,

        @JsonPropertyDescription("The cause of the last failed attempt; empty after a delivery.")
        String error,

        @JsonPropertyDescription("Null unless a retry is scheduled.") @Nullable String nextAttempt) {}
