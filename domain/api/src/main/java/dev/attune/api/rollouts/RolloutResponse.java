package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A rollout and a summary of its instances. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RolloutResponse(
        @JsonUnwrapped RolloutInfo info,

        @JsonPropertyDescription("The number of the write that it delivers, as in the history.") @Nullable Long write,

        @JsonUnwrapped WriteCourse course,

        @JsonPropertyDescription(
                "The number of instances in each state. Absent when a rollout is started without wait.")
        @Nullable Map<String, Integer> states,

        @Nullable NotInEffect notInEffect,
        @Nullable List<StageAssessment> judged,
        @Nullable Restarts restarts,

        @Nullable @JsonPropertyDescription("How many of the LOST instances have shut down gracefully. Absent for none.")
        Integer left,

        @Nullable @JsonPropertyDescription(
                "How many of the APPLIED instances do not vote: the release was delivered, but not confirmed. Absent for none.")
        Integer unconfirmed) {
    /** The progress of the restarts. Instances are named APPLICATION/ID. */
    public record Restarts(
            @JsonPropertyDescription("The number of instances that were told to restart.")
            int started,

            List<String> restarting,

            @JsonPropertyDescription(
                    "The instances that restart, or will, although their application has no other instance.")
            List<String> onlyInstances) {}

    /** The instances that applied the release but still use an old value. */
    public record NotInEffect(int instances, String example) {}
}
