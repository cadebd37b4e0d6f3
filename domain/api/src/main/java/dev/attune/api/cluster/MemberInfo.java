package dev.attune.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A member of the cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MemberInfo(
        String id,

        @JsonPropertyDescription("voter, learner or witness")
        String kind,

        boolean leader,
        @Nullable String peerAddress,
        @Nullable String apiAddress,
        @Nullable String dataCenter,

        @JsonPropertyDescription("True for a learner that is a read replica.") @Nullable Boolean readReplica,

        @JsonPropertyDescription("True for a member that an administrator has drained.") @Nullable Boolean drained) {
    /** Returns the kind, or {@code replica} for a read replica. */
    public String describeKind() {
        return Objects.equals(readReplica, true) ? "replica" : kind;
    }
}
