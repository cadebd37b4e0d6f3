package dev.attune.api.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** Changes the audit settings. An absent field keeps its value. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AuditSettingsRequest(
        @Nullable Boolean keys,
        @Nullable Long keepRecords,
        @Nullable Boolean secretReads) {}
