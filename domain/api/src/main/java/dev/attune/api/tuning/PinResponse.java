package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.jspecify.annotations.Nullable;

/** A new pin. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PinResponse(
        @JsonUnwrapped OverrideInfo info,

        @JsonPropertyDescription("The release that set the value.") @Nullable Long release) {}
