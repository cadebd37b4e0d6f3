package dev.attune.tuning.control;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The model of a goal policy during one tick. It learns the noise from ordinary operation, and the response of the metric and of
 * the completed work from each move. It also compares the results of two values. Updates the state; not thread-safe.
 *
 * <p>The model is two elasticities, because these survive a change of load. A gain that is measured once goes stale, and a queueing model
 * cannot be fitted from the two or three sizes that a service has seen. Each move is weighted by its predicted effect relative to the
 * noise, and changes the estimate by at most a factor of four, because the load may have changed too.
 */
final class GoalModel {
    /** First estimates without a gain. The metric of a capacity flattens out, so it starts with larger steps. */
    private static final double CAPACITY_ELASTICITY = 0.5;

    private static final double USUAL_ELASTICITY = 1;
    private static final double NOISE_WEIGHT = 0.05;
    private static final double NOISE_MIN = 0.01;

    /** An effect counts if it exceeds two standard deviations of a difference, within these limits. */
    private static final double EFFECT_MIN = 0.03;

    private static final double EFFECT_MAX = 0.4;

    /** A step must raise the throughput by this share of the step, or cover this share of the way to the goal. */
    private static final double WORK_SHARE_MIN = 0.15;

    private static final double PROGRESS_MIN = 0.25;

    /** A backlog must grow more slowly by this share to count as better, and by the second to show that the system has changed. */
    private static final double DRIFT_BETTER = 0.1;

    private static final double DRIFT_SHIFT = 0.4;

    /** A metric that rises by less than this share of its previous rise has levelled off. */
    private static final double DRIFT_STEADY = 0.25;

    /** A change of the throughput, as a logarithm, that noise does not explain. */
    private static final double WORK_CHANGE_CLEAR = 0.55;

    /** A set point is given up after this many moves without an effect, which span this factor. */
    private static final int FUTILE_MOVES_MAX = 3;

    private static final double FUTILE_FACTOR_MIN = 1.5;

    /** The system has changed if the throughput, or else the metric, changes by this factor at the same value of the key. */
    private static final double WORK_SHIFT = 1.25;

    private static final double METRIC_SHIFT = 2;

    private final GoalController controller;
    private final Goal goal;
    private final GoalState state;
    private final GoalObservation seen;
    private final OperatingPoint here;
    private final Map<String, Double> checked = new TreeMap<>();
    private final ValueResult result;
    private String stop = "";

    GoalModel(GoalController controller, GoalState state, GoalObservation seen) {
        this.controller = controller;
        this.goal = controller.goal();
        this.state = state;
        this.seen = seen;
        this.here = seen.point();
        Model prior = controller.prior();
        double gain = prior == null ? Double.NaN : prior.gain();
        if (Double.compare(gain, state.priorGain) != 0) state.elasticity = Double.NaN;
        state.priorGain = gain;
        this.result = noteTrend();
    }

    private ValueResult noteTrend() {
        ReliefState relief = state.relief;
        OperatingPoint last = state.last;
        long elapsed = seen.nowMillis() - relief.tickMillis;
        double drift = last == null || elapsed <= 0
                ? 0
                : (goal.distance(here.metric()) - goal.distance(last.metric())) * 1_000 / elapsed;
        if (drift < DRIFT_STEADY * relief.drift) relief.worseningSinceMillis = GoalState.NEVER;
        relief.drift = drift;
        relief.worseningSinceMillis =
                drift > 0 ? Math.min(relief.worseningSinceMillis, seen.nowMillis()) : GoalState.NEVER;
        relief.tickMillis = seen.nowMillis();
        return new ValueResult(
                here,
                drift,
                seen.nowMillis() - relief.worseningSinceMillis
                        >= controller.timing().settleMillis());
    }

    /** Returns the result of the current value. */
    ValueResult result() {
        return result;
    }

    /** Returns the learned curve through a measurement. */
    ResponseCurve curve(double key, double metric) {
        if (Double.isNaN(state.elasticity)) return firstCurve(key, metric);
        return ResponseCurve.of(
                sign() * state.elasticity, goal.value(), controller.range().step());
    }

    /** Returns the first estimate of the curve through a measurement. */
    ResponseCurve firstCurve(double key, double metric) {
        Model prior = controller.prior();
        if (prior == null)
            return ResponseCurve.of(
                    sign() * (isCapacity() ? CAPACITY_ELASTICITY : USUAL_ELASTICITY),
                    goal.value(),
                    controller.range().step());
        return ResponseCurve.of(prior.gain(), goal.value(), controller.range().step())
                .withGain(prior.gain(), key, metric);
    }

    /** Returns the sign of the metric's change when the key rises. If the policy does not state it, a higher value is tried first. */
    int sign() {
        if (statedSign() != 0) return statedSign();
        if (state.sign != 0 && !statesDirection()) return state.sign;
        return goal.direction() == Goal.Direction.TRACK ? 1 : goal.wantedChange(seen.metric());
    }

    /** Returns the sign that follows from the policy; 0 if there is none. */
    private int statedSign() {
        int helps = controller.direction().helps();
        if (helps != 0) return helps * goal.wantedChange(seen.metric());
        Model prior = controller.prior();
        if (prior != null) return (int) Math.signum(prior.gain());
        if (goal.direction() == Goal.Direction.TRACK) return 0;
        return controller.range().relief().sign() * goal.wantedChange(seen.metric());
    }

    /** A goal that names its throughput is about a pool, which helps by growing. */
    boolean statesDirection() {
        return statedSign() != 0 || !Double.isNaN(seen.throughput());
    }

    /** Returns whether the metric is a share of failures that a lower value removes, as with a rate limit. */
    boolean limitsFailures() {
        return controller.direction().isShare() && goal.direction() == Goal.Direction.BELOW && relief() < 0;
    }

    /** Returns whether all work fails, as with a locked table. That says nothing about the value of the key. */
    boolean completesNothing() {
        return limitsFailures() ? here.metric() >= 1 : here.throughput() == 0;
    }

    /** Returns the metric that is expected at a value. Under a lower limit, as much work is expected to succeed as before. */
    double predict(OperatingPoint from, double value) {
        if (limitsFailures() && !hasSetPoint()) return Math.max(0, 1 - (1 - from.metric()) * from.value() / value);
        double metric = curve(input(from), from.metric()).predict(input(from), from.metric(), value);
        return controller.direction().isShare() && from.metric() <= 1 ? Math.min(1, metric) : metric;
    }

    /** Returns a value, or the declared one if the value is on its wrong side and the policy does not allow that. */
    double stopAtHome(double value) {
        double home = controller.home(seen);
        return !controller.direction().reclaims() && (home - value) * relief() > 0 ? home : value;
    }

    boolean knowsDirection() {
        return statesDirection() || state.effective;
    }

    /** Returns the direction of the key that moves the metric towards the goal, or further to its safe side. */
    int relief() {
        return sign() * goal.wantedChange(seen.metric());
    }

    /** Returns whether a higher value relieves the goal, as with a pool. */
    boolean isCapacity() {
        return goal.direction() != Goal.Direction.TRACK && relief() > 0;
    }

    /** Returns whether moves are checked by the completed work. */
    boolean measuresWork() {
        return isCapacity() && !Double.isNaN(seen.throughput());
    }

    /** Returns whether the metric is held at a set point from both sides. The metric of a pool does not show its spare capacity. */
    boolean hasSetPoint() {
        if (goal.direction() == Goal.Direction.TRACK) return true;
        return controller.prior() != null && !isCapacity();
    }

    /** Returns what the metric follows: the length of a queue rather than its limit. */
    double input(OperatingPoint point) {
        return isCapacity() || Double.isNaN(point.usage()) ? point.value() : point.usage();
    }

    /** Returns the prediction and the result of the move that this tick has checked; empty if there was none. */
    Map<String, Double> checked() {
        return checked;
    }

    /** Returns why the policy must stop; empty if it may continue. */
    String stop() {
        return stop;
    }

    /** Returns whether the last move can be checked only when more ticks are averaged. A clear gain or a loss does not wait. */
    boolean needsMoreData() {
        OperatingPoint from = state.baseline;
        if (from == null || !measuresWork() || !isAveraging()) return false;
        return workChange(from, here) < WORK_CHANGE_CLEAR && !completesLessThan(from);
    }

    private boolean isAveraging() {
        return state.work.isYoungerThan(controller.timing().settleMillis(), seen.nowMillis());
    }

    /**
     * Learns from a tick whose measurement contains only data from after the last change.
     *
     * @return the measurement before that change if this is the first such tick, else null
     */
    @Nullable OperatingPoint learn() {
        OperatingPoint baseline = state.baseline;
        OperatingPoint last = state.last;
        state.baseline = null;
        state.addObservation(here);
        if (baseline != null) {
            check(baseline);
        } else if (last != null && last.value() == here.value()) {
            state.metricNoise = updateNoise(state.metricNoise, metricChange(last, here));
        }
        OperatingPoint conditions = state.conditions;
        boolean old =
                seen.nowMillis() - state.conditionsMillis >= controller.timing().memoryMillis();
        if (conditions != null && (old || hasChangedSince(conditions))) state.forgetLimits();
        return baseline;
    }

    /** One change counts for at most three deviations, so that a shift of the load is not mistaken for noise. */
    static double updateNoise(double noise, double change) {
        if (Double.isNaN(change)) return noise;
        double deviation = Math.min(3 * noise, Math.abs(change) / StrictMath.sqrt(2));
        return Math.max(
                NOISE_MIN, StrictMath.sqrt(noise * noise + NOISE_WEIGHT * (deviation * deviation - noise * noise)));
    }

    /** Returns whether the system behaves differently than it did at the same value of the key. */
    boolean hasChangedSince(ValueResult then) {
        if (then.value() != here.value()) return true;
        if (then.growing() && !measuresWork()) return result.drift() < (1 - DRIFT_SHIFT) * then.drift();
        return hasChangedSince(then.point());
    }

    private boolean hasChangedSince(OperatingPoint then) {
        if (then.value() != here.value()) return false;
        if (!measuresWork()) return Math.abs(metricChange(then, here)) > StrictMath.log(METRIC_SHIFT);
        double change = Math.abs(workChange(then, here));
        if (isAveraging()) return change > StrictMath.log(ThroughputAverage.SHIFT);
        return change > Math.max(StrictMath.log(WORK_SHIFT), 4 * state.work.noise());
    }

    private void check(OperatingPoint from) {
        ResponseCurve curve = curve(input(from), from.metric());
        boolean gaveBack = !hasSetPoint() && goal.excess(from.metric()) <= 0;
        checked.put(GoalStep.CHECKED_FROM, from.value());
        if (!gaveBack) checked.put(GoalStep.CHECKED_PREDICTION, predict(from, input(here)));
        if (measuresWork()) checked.put(GoalStep.CHECKED_THROUGHPUT, from.throughput());
        // Spare capacity is on the flat part of the curve, which says nothing about the steep part.
        if (gaveBack) return;

        double keyChange = curve.keyChange(input(from), input(here));
        // On the safe side of a limit, a metric is often flat until shortly before the limit.
        boolean usedHeadroom = (here.value() - from.value()) * relief() < 0
                && goal.direction() != Goal.Direction.TRACK
                && hasSetPoint();
        if (!usedHeadroom || effect(from) > 0)
            state.elasticity = Math.abs(curve.learn(keyChange, metricChange(from, here), state.metricNoise)
                    .elasticity());
        boolean reached = goal.excess(from.metric()) > 0 && goal.excess(here.metric()) <= 0;
        if (hasSetPoint()) {
            checkMetric(from, reached);
        } else if (reached && (here.value() - from.value()) * relief() > 0) {
            state.effective = true;
            if (relief() < 0) state.fail(from.value(), here.throughput(), seen.nowMillis());
        }
    }

    /** Returns whether one value did clearly better than another: more work completed, or the goal came closer. */
    boolean isBetter(ValueResult one, ValueResult other) {
        if (limitsFailures() && keepsSuccesses(one.point(), other.point())) return true;
        if (!measuresWork()) {
            if (one.growing() || other.growing())
                return one.drift() < other.drift() - DRIFT_BETTER * Math.abs(other.drift());
            return isClearlyCloser(one, other);
        }
        ResponseCurve curve = curve(other.value(), other.point().metric());
        double way = Math.abs(curve.metricChange(other.point().metric(), goal.value()));
        boolean closer = isClearlyCloser(one, other) && progress(one, other) > PROGRESS_MIN * way;
        return completesMore(one.point(), other.point())
                || (closer && one.point().throughput() > 0 && !completesLess(one.point(), other.point()));
    }

    /** Returns whether the throughput has risen since a measurement, by more than its noise and in proportion to the step. */
    boolean completesMoreThan(OperatingPoint other) {
        return completesMore(here, other);
    }

    private boolean completesMore(OperatingPoint one, OperatingPoint other) {

        double step = Math.abs(curve(other.value(), other.metric()).keyChange(other.value(), one.value()));
        // If the work has slowed down as much as the pool has grown, a small gain only shows a dip in the earlier load.
        boolean isCanceled =
                takesSmallSteps() && state.durations.measureLoss(other.value(), one.value()) > 1 - WORK_SHARE_MIN;
        double share = isCanceled ? 1 : WORK_SHARE_MIN;
        return workChange(other, one) > Math.max(detectable(state.work.noise()), share * step);
    }

    /** Returns whether the throughput has fallen since a measurement. Half the evidence of a gain suffices, as an undo is the safe side. */
    boolean completesLessThan(OperatingPoint other) {
        return completesLess(here, other);
    }

    private boolean completesLess(OperatingPoint one, OperatingPoint other) {
        // A larger pool whose work is as fast as before can complete more, so there it is the load that has fallen.
        return workChange(other, one) < -detectable(state.work.noise() / 2)
                && !state.durations.keepsPace(other.value(), one.value());
    }

    /** Returns whether a pool runs more tasks at once, and each about as fast. That shows a gain which is lost in the throughput's noise. */
    boolean worksMoreAtOnceThan(OperatingPoint lower) {
        return takesSmallSteps()
                && here.usage() > lower.usage()
                && state.durations.keepsPace(lower.value(), here.value());
    }

    /** A pool whose overload is known grows in steps that the throughput alone cannot check. */
    private boolean takesSmallSteps() {
        return !Double.isNaN(seen.overload());
    }

    /** Returns whether the work itself is known to take longer than it did at a lower value. */
    boolean isSlowerThan(ValueResult lower) {
        return state.durations.slowsDown(lower.value(), here.value());
    }

    /** A share of failures near 1 hardly moves, so a lower limit also counts as better if it has removed mostly failures. */
    private static boolean keepsSuccesses(OperatingPoint lower, OperatingPoint higher) {
        double factor = higher.value() / lower.value();
        return factor > 1 && 1 - lower.metric() > StrictMath.sqrt(factor) * (1 - higher.metric());
    }

    /** Returns whether the metric of one value is closer to the goal than that of another, by more than its noise. */
    boolean isClearlyCloser(ValueResult one, ValueResult other) {
        return progress(one, other) > detectable(state.metricNoise);
    }

    private double progress(ValueResult one, ValueResult other) {
        return metricChange(other.point(), one.point())
                * goal.wantedChange(other.point().metric());
    }

    private void checkMetric(OperatingPoint from, boolean reached) {
        OperatingPoint origin = state.origin == null ? from : state.origin;
        if (reached || effect(from) > 0 || effect(origin) > 0) {
            if (statedSign() == 0) state.sign = sign();
            state.effective = true;
            state.endFutileMoves();
            state.forgetLimits();
            return;
        }
        if (!knowsDirection() && state.origin == null && state.conditions == null && effect(from) < 0)
            state.sign = -sign();
        state.origin = origin;
        state.futileMoves++;
        double span = Math.abs(curve(here.value(), here.metric()).keyChange(input(origin), input(here)));
        boolean atBound = here.value() == controller.range().min()
                || here.value() >= Math.min(controller.range().max(), seen.ceiling());
        if ((state.futileMoves >= FUTILE_MOVES_MAX || atBound) && span >= StrictMath.log(FUTILE_FACTOR_MIN))
            giveUp(origin);
    }

    /** A key that has never had an effect returns to its declared value. Headroom that a working key has used stays. */
    private void giveUp(OperatingPoint origin) {
        boolean triesOtherWay = !knowsDirection() && state.conditions == null;
        if (state.effective && goal.direction() != Goal.Direction.TRACK && goal.excess(here.metric()) <= 0)
            state.limit(2 * here.value() - origin.value(), here, seen.nowMillis());
        else if (!state.effective && !triesOtherWay) state.undoTo = controller.home(seen);
        else if (here.value() > origin.value() || !knowsDirection()) undo(origin);
        if (triesOtherWay) state.sign = -sign();
        else if (!state.effective)
            stop = "values from " + Setting.of(origin.value()).text() + " to "
                    + Setting.of(here.value()).text()
                    + " had no effect on the metric; check that the application applies the key";
        state.endFutileMoves();
    }

    private void undo(OperatingPoint to) {
        state.undoTo = to.value();
        state.limit(here.value(), to, seen.nowMillis());
    }

    /** Returns 1 if the metric has moved as predicted since a measurement, -1 if it has moved the other way, else 0. */
    private int effect(OperatingPoint from) {
        double change = metricChange(from, here) * sign() * Math.signum(input(here) - input(from));
        return Math.abs(change) > detectable(state.metricNoise) ? (int) Math.signum(change) : 0;
    }

    private static double detectable(double noise) {
        return Math.max(EFFECT_MIN, Math.min(EFFECT_MAX, 2 * StrictMath.sqrt(2) * noise));
    }

    private double metricChange(OperatingPoint from, OperatingPoint to) {
        return curve(from.value(), from.metric()).metricChange(from.metric(), to.metric());
    }

    /** Returns the logarithm of the ratio of the throughputs; NaN if one is unknown or both are zero. */
    private static double workChange(OperatingPoint from, OperatingPoint to) {
        return StrictMath.log(to.throughput() / from.throughput());
    }
}
