package dev.attune.tuning.control;

import dev.attune.model.Bytes;
import java.util.function.DoubleUnaryOperator;

/**
 * The result of one tick of a goal policy.
 *
 * @param state the state for the next tick, whether or not the proposal is carried out
 * @param restores whether the proposal returns to a value that was measured, so that no step limit applies
 * @param stop why the policy must stop changing the key; empty if it may continue
 * @param prediction returns the metric that is expected at the value that the safety checks allow; NaN for none
 */
public record GoalStep(Proposal proposal, Bytes state, boolean restores, String stop, DoubleUnaryOperator prediction) {
    /** The evidence with the learned elasticity of the metric. Decisions of earlier controllers lack it. */
    public static final String ELASTICITY = "elasticity";

    /** The evidence with the step of the key, below which the learned curve is linear. */
    public static final String KEY_STEP = "keyStep";

    /** The evidence with the number of steps that were undone. */
    public static final String FAILED_STEPS = "failedSteps";

    /** The evidence with how long a failed step may last. Decisions of version 07348159 and earlier, which had other rules, lack it. */
    public static final String TRIAL_SECONDS = "trialSeconds";

    /** The evidence with the value from which the key was raised, as long as that has not completed more work. */
    public static final String UNPROVEN_FROM = "unprovenFrom";

    /** The evidence with the declared value. */
    public static final String DECLARED = "declared";

    /** The evidence with the throughput that was compared, which may be an average of several ticks. */
    public static final String THROUGHPUT = "throughput";

    /** The evidence with the metric that is expected after the change. */
    public static final String PREDICTED = "predicted";

    /** The evidence of the tick that checks a move: the value before it. */
    public static final String CHECKED_FROM = "lastMoveFrom";

    /** The evidence of the tick that checks a move: the metric that was expected. */
    public static final String CHECKED_PREDICTION = "lastMovePredicted";

    /** The evidence of the tick that checks a move: the throughput before it. */
    public static final String CHECKED_THROUGHPUT = "lastMoveThroughputBefore";

    /** The evidence that says for how long the goal has been missed. Decisions of version 26f2b12 lack it. */
    public static final String MISSED_SECONDS = "missedSeconds";

    /** The evidence with the value of the metric at which a set point aims. */
    public static final String AIM = "aim";

    /** Why a pool does not grow while its throughput is zero. */
    public static final String NO_WORK = "no work completes";

    /** Why a step is undone without a wait for its measurement. */
    public static final String HARMFUL = "the application has got worse since the last step";

    /** The evidence that is 1 if the proposal undoes moves that did not help. */
    public static final String UNDOES = "undoes";

    /** The evidence that is 1 if no value of the key holds the goal. */
    public static final String LOST = "goalLost";
}
