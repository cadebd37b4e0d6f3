package dev.attune.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Transfers the leadership. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TransferRequest(
        @JsonPropertyDescription("Required: the id of a member.") @Nullable String to) {}
