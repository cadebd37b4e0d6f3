package dev.attune.tuning.control;

/** The algorithm with which a policy computes its next value. */
public sealed interface Controller permits GoalController, ThresholdController {
    /** Dispatches on the controller type, so that a new type does not compile until every caller handles it. */
    default <R> R match(Cases<R> cases) {
        if (this instanceof GoalController goal) return cases.goal(goal);

        return cases.threshold((ThresholdController) this);
    }

    /** One case for each kind. */
    interface Cases<R> {
        R goal(GoalController goal);

        R threshold(ThresholdController threshold);
    }
}
