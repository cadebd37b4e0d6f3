package dev.attune.api.changes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.attune.api.files.GrayRuleRequest;
import dev.attune.api.rollouts.StartRolloutRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates or replaces a draft. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ChangeRequest(
        @Nullable String message,
        @Nullable List<Edit> edits,

        @Nullable @JsonPropertyDescription("The rollout that releases the change, without files. Approvals cover it.")
        StartRolloutRequest rollout,

        @Nullable @JsonPropertyDescription("When to release the approved change, as in 2026-12-24T18:00:00Z.")
        String releaseAt,

        @Nullable @JsonPropertyDescription("The users whose review is requested. Others may approve too.")
        List<String> reviewers,

        @Nullable @JsonPropertyDescription("True if the effect is intended, as with a maintenance page. Approvals cover it.")
        Boolean intended) {
    /** Creates a request that leaves the strategy and the time to whoever releases the change. */
    public ChangeRequest(@Nullable String message, @Nullable List<Edit> edits) {
        this(message, edits, null, null, null, null);
    }

    /** Returns a copy with this intent. */
    public ChangeRequest withIntent(boolean declared) {
        return new ChangeRequest(message, edits, rollout, releaseAt, reviewers, declared ? true : null);
    }

    /** The edit of one file. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Edit(
            @Nullable String application,
            @Nullable String cluster,
            @Nullable String file,

            @JsonPropertyDescription("The release that was edited; 0 for a new file.") @Nullable Long base,

            @JsonPropertyDescription("Without text and base64, the file is deleted.") @Nullable String text,

            @Nullable String base64,

            @JsonPropertyDescription("True to store an unmarked value in plaintext although it replaces a secret.")
            @Nullable Boolean plaintext,

            @JsonPropertyDescription("Makes the content that of a canary rule.") @Nullable Canary canary,

            @Nullable @JsonPropertyDescription("True if this is an undo, which apply and promote must not reverse.")
            Boolean rollback,

            @JsonPropertyDescription(
                    "The release that an undo returns to. The history marks the later writes as undone.")
            @Nullable Long restores,

            @JsonPropertyDescription(
                    "The keys whose values become the declared ones even if a tuning policy has set them already.")
            @Nullable List<String> declares) {
        /** Creates an edit that declares only the values which it changes. */
        public Edit(
                @Nullable String application,
                @Nullable String cluster,
                @Nullable String file,
                @Nullable Long base,
                @Nullable String text,
                @Nullable String base64,
                @Nullable Boolean plaintext,
                @Nullable Canary canary,
                @Nullable Boolean rollback,
                @Nullable Long restores) {
            this(application, cluster, file, base, text, base64, plaintext, canary, rollback, restores, null);
        }
        /** Creates an edit that keeps secrets secret. */
        public Edit(
                @Nullable String application,
                @Nullable String cluster,
                @Nullable String file,
                @Nullable Long base,
                @Nullable String text,
                @Nullable String base64) {
            this(application, cluster, file, base, text, base64, null, null, null, null);
        }

        public Edit declaring(List<String> keys) {
            return new Edit(
                    application, cluster, file, base, text, base64, plaintext, canary, rollback, restores, keys);
        }

        /** Returns this edit as a rollback to a release. */
        public Edit asRollback(long release) {
            return new Edit(application, cluster, file, base, text, base64, plaintext, canary, true, release);
        }
    }

    /** Sets a canary rule, or releases its content to all instances. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Canary(
            @Nullable String name,

            @JsonPropertyDescription(
                    "The audience, without a content. When absent, all instances get the content of the existing rule.")
            @Nullable GrayRuleRequest rule) {}
}
