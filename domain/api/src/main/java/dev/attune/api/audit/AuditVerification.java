package dev.attune.api.audit;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The result of checking the hash chain. */
public record AuditVerification(
        boolean intact,
        long records,

        @JsonPropertyDescription("The hash of the last record.")
        String head,

        String problem) {}
