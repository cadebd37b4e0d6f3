package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The measured dependence of a metric on a key. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ProfileResponse(
        @Nullable Double gain,
        @Nullable Double error,
        @Nullable Double noise,
        @Nullable Integer delayTicks,
        @Nullable Integer settings,
        @Nullable Double r2,
        @Nullable Double spearman,
        @Nullable String by,
        @Nullable String time,
        @JsonPropertyDescription("If present, no gain fits and all other fields are absent.") @Nullable Knee knee) {
    /** The values between which the goal starts to be met. */
    public record Knee(double met, double missed) {}

    public static ProfileResponse ofKnee(double met, double missed) {
        return new ProfileResponse(null, null, null, null, null, null, null, null, null, new Knee(met, missed));
    }
}
