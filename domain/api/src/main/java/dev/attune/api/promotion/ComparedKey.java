package dev.attune.api.promotion;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** A key that differs between two environments. Secrets are masked. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ComparedKey(
        String key,
        String profile,

        @JsonPropertyDescription(
                "different, source-only, target-only, or not-compared for secrets that the caller may not read.")
        String status,

        @Nullable String source,
        @Nullable String target,
        boolean secret,
        boolean environmentSpecific,

        @JsonPropertyDescription(
                "Why a promotion copies it only if its keys select it: always-differed, changed-in-target, changed-in-both, names-source, history-incomplete or own-profile.")
        @Nullable String kept) {}
