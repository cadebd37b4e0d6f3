package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replaces the grants of a group. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GroupRequest(
        @Nullable List<GrantRequest> grants, @Nullable List<KeyGrantRequest> keys) {}
