package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of encrypting an application's secrets again. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RotationResponse(
        List<Entry> releases,

        @JsonPropertyDescription("The changes that wait for approval.") @Nullable List<String> changes) {
    /** A file and its new release. */
    public record Entry(String file, long release) {}
}
