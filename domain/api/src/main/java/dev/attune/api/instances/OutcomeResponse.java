package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The outcome of a release on the connected instances. */
public record OutcomeResponse(
        long release,
        int instances,
        int applied,
        int rejected,
        List<String> reasons,

        @JsonPropertyDescription("The instances that report no key statuses.")
        int keysUnknown,

        List<Key> keys,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The keys of earlier releases that are still not live.")
        @Nullable List<Key> earlierKeys,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The nodes whose instances are missing; absent if all nodes responded.")
        @Nullable List<UnreachableNode> unreachable) {
    /** The number of instances on which a key has one effect. */
    public record Key(String key, String effect, int instances, String detail) {}
}
