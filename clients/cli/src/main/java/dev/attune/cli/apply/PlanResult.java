package dev.attune.cli.apply;

import dev.attune.api.apply.SourceChange;
import dev.attune.config.change.ChangeState;
import java.util.List;

/**
 * The result of carrying out a plan.
 *
 * @param changes one entry for each change of the plan
 * @param withdrawn the IDs of earlier changes of the source that are no longer wanted
 */
public record PlanResult(List<SourceChange> changes, List<String> withdrawn) {
    /** A change that was not submitted, because it depends on a change that is not released. */
    static final SourceChange DEFERRED = new SourceChange("", "DEFERRED", "", false);

    public static boolean isReleased(SourceChange change) {
        return change.state().equals(ChangeState.RELEASED.name());
    }

    /** Returns whether a change was rejected, or its release failed. A change that only waits has not failed. */
    public boolean hasFailed() {
        return changes.stream()
                .anyMatch(each -> each.state().equals(ChangeState.REJECTED.name())
                        || (each.state().equals(ChangeState.APPROVED.name())
                                && !each.note().isEmpty()));
    }

    public boolean isComplete() {
        return changes.stream().allMatch(PlanResult::isReleased);
    }
}
