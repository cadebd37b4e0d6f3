package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An instance and the state of its files. */
public record InstanceStatus(@JsonUnwrapped InstanceInfo info, List<FileState> files) {
    /** The state of one file. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record FileState(
            String file,
            @Nullable Long offered,
            long release,

            @JsonPropertyDescription("offered, applied or rejected")
            String state,

            @Nullable String reason,

            @JsonPropertyDescription("The release in use instead of a rejected one.") @Nullable Long running,

            @JsonPropertyDescription("Absent if the instance reports no key statuses.") @Nullable List<Key> keys,

            @Nullable Integer keysOmitted) {}

    /** The effect of a changed key. */
    public record Key(
            String key,

            @JsonPropertyDescription("live, restart_required, overridden, not_read, failed or unknown")
            String effect,

            String detail) {}
}
