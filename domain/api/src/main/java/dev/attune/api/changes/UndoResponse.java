package dev.attune.api.changes;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** The change that undoes a write, or else the rollout that is being aborted. The undo of a canary rule has neither. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UndoResponse(
        @Nullable ChangeInfo change, @Nullable Long abortedRollout) {}
