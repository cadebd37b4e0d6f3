package dev.attune.api.notify;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The result of saving a channel. */
public record SavedChannelResponse(
        ChannelResponse channel,

        @JsonPropertyDescription("Null unless the server generated a key for this request.") @Nullable String signingKey) {}
