package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** Opens a session with the code of a link. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BrowserSessionRequest(@Nullable String code) {}
