package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys that no instance has read. */
public record UnusedKeyList(
        @JsonPropertyDescription("The instances that report which keys they read.")
        int instances,

        List<Entry> keys,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The nodes whose instances are missing; absent if all nodes responded.")
        @Nullable List<UnreachableNode> unreachable) {
    /** An unused key. */
    public record Entry(String file, String cluster, String key) {}
}
