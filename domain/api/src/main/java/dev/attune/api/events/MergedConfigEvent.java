package dev.attune.api.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code config} event of a subscription with {@code merged=true}. Keys with a masked secret are listed apart. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MergedConfigEvent(
        long revision, Map<String, String> keys, @Nullable Map<String, String> maskedKeys) {}
