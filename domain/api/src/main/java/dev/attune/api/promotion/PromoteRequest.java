package dev.attune.api.promotion;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.attune.api.rollouts.StartRolloutRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Copies changes from another environment. Only {@code from} is required. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PromoteRequest(
        @Nullable String from,
        @Nullable String application,
        @Nullable String cluster,
        @Nullable String file,

        @JsonPropertyDescription(
                "Keys, parents of keys, or patterns with *, which are copied whoever has changed them. Needs a file.")
        @Nullable List<String> keys,

        @JsonPropertyDescription("Also removes the keys that only the target has.") @Nullable Boolean prune,

        @Nullable String message,

        @JsonPropertyDescription("dry-run, draft or release (the default).") @Nullable String mode,

        @JsonPropertyDescription("The digest of a dry run. The request fails if the plan has changed.") @Nullable String digest,

        @JsonPropertyDescription("Releases by a rollout with this strategy. It names no files.") @Nullable StartRolloutRequest rollout,

        @JsonPropertyDescription("Also copies the values of the secrets that keys does not name.") @Nullable Boolean copySecrets,

        @JsonPropertyDescription("The keys whose emergency release may be undone; * for all.") @Nullable List<String> undoEmergency,

        @JsonPropertyDescription("When to release the approved change, as in 2026-12-24T18:00:00Z.") @Nullable String releaseAt,

        @JsonPropertyDescription("The users whose review is requested.") @Nullable List<String> reviewers,

        @JsonPropertyDescription("True if the effect is intended, as with a maintenance page.") @Nullable Boolean intended) {}
