package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of an environment's instances. */
public record InstanceSearchResponse(
        int count,
        List<Count> counts,
        List<InstanceStatus> instances,

        @JsonPropertyDescription("The start of the next page; null on the last page.") @Nullable String after,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The nodes whose instances are missing; absent if all nodes responded.")
        @Nullable List<UnreachableNode> unreachable,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The latest failed start of each application within 24 hours.")
        @Nullable List<StartFailureInfo> startFailures,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<CrashInfo> crashes) {
    /** The number of instances that have a release in one state. */
    public record Count(String application, String file, long release, String state, int instances) {}
}
