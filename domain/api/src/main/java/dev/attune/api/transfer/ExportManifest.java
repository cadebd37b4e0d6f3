package dev.attune.api.transfer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.attune.api.settings.EnvironmentSettingsResponse;
import dev.attune.api.settings.FileSettingsResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The entry {@code attune.json} of an export. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ExportManifest(
        int form,
        String environment,
        @Nullable EnvironmentSettingsResponse settings,
        List<Entry> files,
        List<OmittedRule> grayRules) {
    /** A file whose settings differ from the defaults. */
    public record Entry(
            String application, String file, @JsonUnwrapped FileSettingsResponse settings) {}

    /** A canary rule, whose content is not exported. */
    public record OmittedRule(String application, String cluster, String file, String rule) {}
}
