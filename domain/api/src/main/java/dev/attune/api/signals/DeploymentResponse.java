package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** A recorded deployment. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DeploymentResponse(
        String version, String at, @Nullable String since) {}
