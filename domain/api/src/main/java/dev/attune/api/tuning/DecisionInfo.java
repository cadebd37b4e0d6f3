package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A decision of a policy. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DecisionInfo(
        String policy,
        long decision,
        String time,
        @JsonUnwrapped DecisionResult result,
        @Nullable Long release,
        @Nullable Long rollout,
        List<FollowUp> then) {
    /** A later event, such as an approval or a rollback. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record FollowUp(
            String what,
            String time,
            String by,
            String sentence,
            @Nullable Long release) {}
}
