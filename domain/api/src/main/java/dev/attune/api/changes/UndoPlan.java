package dev.attune.api.changes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The effect that undoing one write would have. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UndoPlan(
        @JsonPropertyDescription("The revision of the write; absent if a change or a rollout was named.") @Nullable Long write,

        String author,
        String message,
        List<RollbackPlan.File> files,

        @JsonPropertyDescription("Present if the write is still rolling out, so that the undo stops it.") @Nullable Long abortedRollout,

        @JsonPropertyDescription("Other rollouts of the same keys. The undo ends them, or is refused.")
        List<Long> endedRollouts,

        @JsonPropertyDescription("Why it takes an approval or an emergency; absent if it does not.") @Nullable String restriction) {}
