package dev.attune.api.audit;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The audit settings. */
public record AuditSettingsResponse(
        @JsonPropertyDescription("Whether writes to raw keys and leases are recorded.")
        boolean keys,

        long keepRecords,
        boolean secretReads) {}
