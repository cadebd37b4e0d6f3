package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The instances of an application. */
public record InstanceList(
        List<InstanceStatus> instances,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The start of the next page; absent on the last page.")
        @Nullable String after,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The nodes whose instances are missing; absent if all nodes responded.")
        @Nullable List<UnreachableNode> unreachable,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The latest failed start of each application within 24 hours.")
        @Nullable List<StartFailureInfo> startFailures,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<CrashInfo> crashes) {}
