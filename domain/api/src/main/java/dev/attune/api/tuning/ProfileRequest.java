package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values that were tried on some instances. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ProfileRequest(@Nullable List<Trial> tried) {
    /** One value. Times are relative, because the clocks may differ. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Trial(
            @Nullable Double value,
            @JsonPropertyDescription("Seconds before the request.") @Nullable Double from,
            @JsonPropertyDescription("Seconds before the request.") @Nullable Double to,
            @Nullable List<String> instances) {}
}
