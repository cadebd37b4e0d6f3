package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The result of approving, rejecting or reverting a decision. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DecisionActionResponse(
        String policy,
        long decision,
        @Nullable Integer approvals,
        @Nullable Integer needed,
        @JsonPropertyDescription("0 for none.") @Nullable Long release,
        @JsonPropertyDescription("0 for none.") @Nullable Long rollout) {}
