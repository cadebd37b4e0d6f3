package dev.attune.api.transfer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks what an import would do. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ImportCheckRequest(
        @JsonPropertyDescription("The environment that the files were exported from; this one if absent.") @Nullable String from,

        @Nullable List<Entry> files,

        @JsonPropertyDescription(
                "Leaves out the values of another environment's secrets. They keep the values of this one, or are empty.")
        @Nullable Boolean omitSecrets) {
    public ImportCheckRequest(@Nullable String from, @Nullable List<Entry> files) {
        this(from, files, null);
    }

    /** A file and its content. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            @Nullable String application,
            @Nullable String cluster,
            @Nullable String file,
            @Nullable String base64,

            @JsonPropertyDescription("Patterns of the keys that are not taken from another environment.") @Nullable List<String> environmentKeys,

            @JsonPropertyDescription("The format that the import declares; the stored one if absent.") @Nullable String format) {}
}
