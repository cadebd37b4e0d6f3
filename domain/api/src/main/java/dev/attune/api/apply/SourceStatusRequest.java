package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The result of a round of {@code attune apply --watch}. It has no message, which could quote a file. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SourceStatusRequest(
        @JsonPropertyDescription("ok, unreadable, invalid or refused") @Nullable String result,

        @JsonPropertyDescription("The time until the next round.") @Nullable Long everySeconds,

        @JsonPropertyDescription("The path of the first invalid file.") @Nullable String file) {
    public static final String OK = "ok";
    public static final String UNREADABLE = "unreadable";
    public static final String INVALID = "invalid";
    public static final String REFUSED = "refused";
}
