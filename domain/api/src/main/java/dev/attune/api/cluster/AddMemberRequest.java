package dev.attune.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Adds a learner. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AddMemberRequest(
        @JsonPropertyDescription("Required.") @Nullable String id,

        @JsonPropertyDescription("Required: host:port.") @Nullable String peerAddress,

        @Nullable String apiAddress,
        @Nullable Boolean witness) {}
