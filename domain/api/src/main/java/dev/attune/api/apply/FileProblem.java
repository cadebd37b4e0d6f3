package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The reason why a file cannot be released. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FileProblem(
        String path,
        String problem,

        @JsonPropertyDescription("The error code with which the server refuses the file.") @Nullable String code) {
    public FileProblem(String path, String problem) {
        this(path, problem, null);
    }
}
