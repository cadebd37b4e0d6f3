package dev.attune.api.notify;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A channel without its secrets. */
public record ChannelResponse(
        String name,
        String type,

        @JsonPropertyDescription("The origin of the channel's URL.")
        String destination,

        @JsonPropertyDescription("Whether an administrator has listed the destination.")
        boolean permitted,

        boolean signed,
        List<String> events,
        @JsonPropertyDescription("Empty for all.") List<String> applications,
        @JsonPropertyDescription("For If-Match.") @Nullable String etag) {}
