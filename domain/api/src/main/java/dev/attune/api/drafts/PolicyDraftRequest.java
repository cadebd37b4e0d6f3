package dev.attune.api.drafts;

import org.jspecify.annotations.Nullable;

/** Sets the mode of one tuning policy in the content of a policy file. */
public record PolicyDraftRequest(
        @Nullable String text,
        @Nullable String policy,
        @Nullable String mode) {}
