package dev.attune.api.transfer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.attune.api.files.TunedValue;
import dev.attune.api.settings.FileSettingsResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The effect that an import would have. */
public record ImportCheckResponse(List<Entry> files) {
    /** The effect on one file. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String application,
            String cluster,
            String file,

            @JsonPropertyDescription("The current release; 0 for a new file.")
            long base,

            @JsonPropertyDescription("The content, if its secrets were encrypted again or tuned values were kept.")
            @Nullable String base64,

            @JsonPropertyDescription("new, changed, same or refused")
            String state,

            @Nullable String problem,
            @Nullable List<TunedValue> tuned,
            FileSettingsResponse settings,

            @JsonPropertyDescription("The secrets that are left empty.") @Nullable List<String> unsetSecrets) {}
}
