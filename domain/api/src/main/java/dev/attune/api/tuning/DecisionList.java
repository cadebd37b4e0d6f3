package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The decisions of a policy, newest first. */
public record DecisionList(List<Entry> decisions) {
    /** A decision. With fold=true, it stands for its repetitions too. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            @JsonUnwrapped DecisionInfo info,
            @Nullable Integer repeats,
            @Nullable String since) {}
}
