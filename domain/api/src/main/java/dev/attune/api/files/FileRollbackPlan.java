package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The conditions for returning one file to an earlier release. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FileRollbackPlan(
        @JsonPropertyDescription("Why it takes an approval or an emergency; absent if it does not.") @Nullable String restriction) {}
