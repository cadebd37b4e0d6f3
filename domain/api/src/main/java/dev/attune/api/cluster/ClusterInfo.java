package dev.attune.api.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cluster as one node sees it. */
public record ClusterInfo(
        String clusterId,
        String networkId,
        String self,
        String role,
        @Nullable String leader,
        @JsonUnwrapped Position position,
        List<MemberInfo> members,
        List<String> alarms) {
    /** The position of the node's log and state. */
    public record Position(
            long term,
            long revision,
            long firstIndex,
            long lastIndex,
            long committedIndex,
            long appliedIndex,
            String stateHash) {}
}
