package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One test of a write on its canaries. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WriteTest(
        @JsonPropertyDescription(
                "2 after a failed test; otherwise 1, also if the test begins again after an idle canary.")
        int number,

        @JsonPropertyDescription("The first ten, each as APPLICATION/ID.")
        List<String> canaries,

        @JsonPropertyDescription(
                "running, passed, not-judged, failed, idle (the canary had no work) or stopped (before a verdict)")
        String outcome,

        @JsonPropertyDescription("For a failed or stopped test, one of the causes of a stop.") @Nullable String cause,

        @JsonPropertyDescription("The applications that made it fail, if they are known.") @Nullable List<String> harmed,

        @JsonPropertyDescription("For people. Its wording can change.") @Nullable String reason,

        String started,
        @Nullable String ended) {}
