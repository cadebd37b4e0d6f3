package dev.attune.api.transfer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks what an import would do. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ImportCheckRequest(
        @JsonPropertyDescription("The environment that the files were exported from; this one if absent.") @Nullable String from,
        @Nullable List<Entry> files) {
    /** A file and its content. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            @Nullable String application, @Nullable String cluster, @Nullable String file, @Nullable String base64) {}
}
