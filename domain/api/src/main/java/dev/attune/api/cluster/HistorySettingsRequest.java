package dev.attune.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** Changes the retention of old key values. An absent field keeps its value. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HistorySettingsRequest(
        @Nullable Long keepMinutes, @Nullable Long keepRevisions) {}
