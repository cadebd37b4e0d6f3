package dev.attune.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A grant on files. An absent pattern matches everything. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GrantRequest(
        @Nullable String environment,
        @Nullable String application,
        @Nullable String file,
        @Nullable List<String> verbs) {}
