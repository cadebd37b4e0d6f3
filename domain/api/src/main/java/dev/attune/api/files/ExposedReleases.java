package dev.attune.api.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The earlier releases of a file that have one of its current secrets in plaintext. */
public record ExposedReleases(
        List<String> keys,
        @JsonPropertyDescription("Oldest first.") List<Long> releases,

        @JsonPropertyDescription("The open change requests that have one too. A purge leaves their contents.")
        List<String> openChanges,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription(
                "The other files that have one of the values. Only with copies=true, and absent if there are none.")
        @Nullable List<Copy> copies,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription(
                "The rejected change requests that have one. Only with copies=true, and absent if there are none.")
        @Nullable List<String> rejectedChanges) {
    /** The releases of another file that have a value in their content, or through a reference. */
    public record Copy(
            String file,
            List<Long> releases,

            @JsonPropertyDescription("Whether instances get one of them.")
            boolean current,

            boolean reference) {}
}
