package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The difference between a desired file and the current release.
 *
 * @param base the current release; 0 for none
 * @param settingsChanged whether the file must be submitted even if its content stays
 * @param source the source that manages the file; empty for none
 * @param before the current content with masked secrets; null if it is unchanged, binary or too large for the response
 * @param after the desired content, likewise
 * @param problem why the file is refused, or else a warning for which the contents are withheld
 * @param warnings further warnings; null for none
 * @param rollouts null for none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FileDrift(
        String path,

        @JsonPropertyDescription("SAME, NEW, CHANGED, DELETED, RELEASING or REFUSED.")
        String state,

        long base,
        boolean settingsChanged,
        String source,
        @Nullable String before,
        @Nullable String after,
        @Nullable String problem,
        @Nullable List<String> warnings,
        @Nullable List<SourceRollout> rollouts) {
    public FileDrift withRollouts(List<SourceRollout> running) {
        return new FileDrift(
                path,
                state,
                base,
                settingsChanged,
                source,
                before,
                after,
                problem,
                warnings,
                running.isEmpty() ? null : running);
    }

    public DriftState kind() {
        return DriftState.valueOf(state);
    }
}
