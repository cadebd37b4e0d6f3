package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The instances that a change of a file would reach. */
public record ImpactResponse(
        List<InstanceInfo> instances,
        int count,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The nodes whose instances are missing; absent if all nodes responded.")
        @Nullable List<UnreachableNode> unreachable) {}
