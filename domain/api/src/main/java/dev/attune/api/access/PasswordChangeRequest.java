package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** Changes the caller's own password. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PasswordChangeRequest(
        @Nullable String current, @Nullable String password) {}
