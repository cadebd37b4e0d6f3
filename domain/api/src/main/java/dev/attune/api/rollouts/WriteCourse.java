package dev.attune.api.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tests of a write, and what has stopped it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WriteCourse(
        @JsonPropertyDescription("Its tests on canaries, oldest first. Absent for none.") @Nullable List<WriteTest> tests,

        @JsonPropertyDescription("Present if it was stopped after it was stored.") @Nullable WriteStop stop) {
    public static final WriteCourse NONE = new WriteCourse(null, null);
}
