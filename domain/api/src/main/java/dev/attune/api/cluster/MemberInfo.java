package dev.attune.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** A member of the cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MemberInfo(
        String id,
        @JsonPropertyDescription("voter, learner or witness") String kind,
        boolean leader,
        @Nullable String peerAddress,
        @Nullable String apiAddress) {}
