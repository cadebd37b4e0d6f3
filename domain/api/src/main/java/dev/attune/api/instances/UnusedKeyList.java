package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The keys that no instance has read. */
public record UnusedKeyList(
        @JsonPropertyDescription("The instances that report which keys they read.") int instances, List<Entry> keys) {
    /** An unused key. */
    public record Entry(String file, String cluster, String key) {}
}
