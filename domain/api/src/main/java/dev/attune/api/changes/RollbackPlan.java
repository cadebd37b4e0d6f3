package dev.attune.api.changes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.attune.api.files.DiffResponse;
import dev.attune.api.files.FileLocation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a rollback to a time would change, and what it would leave. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RollbackPlan(
        String to,
        List<File> files,
        List<Kept> kept,

        @JsonPropertyDescription("The changed imports that stay, because the caller may not read them.")
        List<String> unreadable,

        @JsonPropertyDescription("The rollouts that overlap with the undo. It stops them, or is refused.")
        List<Long> endedRollouts,

        @JsonPropertyDescription("Identifies the changes, so that the undo can require them.")
        String digest,

        @JsonPropertyDescription("Why it takes an approval or an emergency; absent if it does not.") @Nullable String restriction,

        @JsonPropertyDescription(
                "The secrets that changed together with other keys. The undo then needs keepSecrets or secrets.")
        @Nullable List<Kept> undecidedSecrets) {
    /** A file that changes. Release 0 means that it does not exist. Secrets are masked. */
    public record File(
            FileLocation location,
            long from,
            long to,
            List<DiffResponse.Key> keys,

            @JsonPropertyDescription("The changed lines, if no key changes.")
            List<DiffResponse.Line> lines,

            @JsonPropertyDescription("The number of further keys or lines.")
            int omitted,

            @JsonPropertyDescription("The other applications that import the file.")
            List<String> importers,

            @JsonPropertyDescription("The keys whose emergency values it undoes; absent for none.") @Nullable List<String> emergencies) {}

    /** Something that has changed since that time, and stays. */
    public record Kept(
            FileLocation location,

            @JsonPropertyDescription("shared, secrets, new, recreated, canary or rollout")
            String reason,

            @JsonPropertyDescription("The importers, the secrets, the deleted release, the rule or the rollout.")
            List<String> names) {}
}
