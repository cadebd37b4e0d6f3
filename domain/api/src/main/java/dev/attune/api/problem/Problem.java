package dev.attune.api.problem;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** An RFC 9457 problem document. */
public record Problem(
        String type,
        String title,
        int status,
        String detail,

        @JsonPropertyDescription("The stable error code, such as NOT_FOUND.")
        String code,

        @JsonPropertyDescription("What the caller should do next.")
        String next,

        @JsonPropertyDescription("Whether the request may be retried.")
        String retry) {}
