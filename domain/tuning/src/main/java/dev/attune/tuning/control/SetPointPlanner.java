package dev.attune.tuning.control;

import dev.attune.tuning.control.GoalController.Choice;

/**
 * Chooses the next value for a goal with a set point: a target, or a limit whose gain says how much headroom there is. Updates the
 * state; not thread-safe.
 */
final class SetPointPlanner {
    private static final double FIRST_FACTOR = 1.25;

    /** The share of the way to the set point that a move covers, so that noise and errors of the model do not cause overshoot. */
    private static final double DAMPING = 0.7;

    private static final double DAMPING_TOWARDS_LIMIT = 0.5;

    private static final int FAILURE_CALM_TIMES = 3;
    private static final double FAILURE_DISTANCE = 1.1;

    private final GoalController controller;
    private final Goal goal;
    private final ValueRange range;
    private final GoalModel model;
    private final GoalState state;
    private final GoalObservation seen;
    private final double current;

    SetPointPlanner(GoalController controller, GoalModel model, GoalState state, GoalObservation seen) {
        this.controller = controller;
        this.goal = controller.goal();
        this.range = controller.range();
        this.model = model;
        this.state = state;
        this.seen = seen;
        this.current = seen.current();
    }

    Choice choose() {
        if (!Double.isNaN(state.undoTo))
            return new Choice(Choice.Kind.UNDO, bound(state.undoTo), "the last steps had no effect and are undone");
        if (!model.stop().isEmpty()) return Choice.lost("the key has no effect");
        return towardsSetPoint(model.input(seen.point()));
    }

    /** A hard limit cannot wait for the measurement. The metric still shows the value from before the move. */
    Choice whileMeasuring() {
        Choice waiting = Choice.MEASURING;
        OperatingPoint baseline = state.baseline;
        if (!goal.beyond(metricAhead(), controller.aim()) || !goal.isHard()) return waiting;
        boolean followsKey = baseline != null && Double.isNaN(seen.usage());
        Choice next = towardsSetPoint(model.input(baseline != null && followsKey ? baseline : seen.point()));
        return (next.value() - current) * model.relief() > 0 ? next : waiting;
    }

    private Choice towardsSetPoint(double input) {
        double metric = metricAhead();
        double aim = controller.aim();
        boolean inDanger = goal.isHard() && goal.beyond(metric, aim);
        boolean missed = goal.direction() == Goal.Direction.TRACK || goal.beyond(metric, aim);
        double deviation = Math.abs(metric - aim) / (aim == 0 ? 1 : Math.abs(aim));
        if (deviation < (inDanger ? Math.min(goal.deadBand(), controller.margin() / 2) : goal.deadBand())) {
            state.endFutileMoves();
            return Choice.stay("close enough to the goal");
        }
        boolean mayBeNoise = deviation < 2 * goal.deadBand() && state.missedSinceMillis == seen.nowMillis();
        if (missed && !inDanger && (mayBeNoise || (!model.knowsDirection() && isBrief())))
            return Choice.stay("the goal has been missed only briefly");

        int direction = model.sign() * (int) Math.signum(aim - metric);
        if (!Double.isNaN(direction > 0 ? state.worseAbove : state.worseBelow) && !inDanger)
            return missed ? Choice.lost("no other value was better") : Choice.stay("the goal is met");
        if (inDanger) state.fail(current, seen.throughput(), seen.nowMillis());
        double from = direction > 0 ? Math.max(current, input) : input;
        double share = inDanger ? 1 : missed ? DAMPING : DAMPING_TOWARDS_LIMIT;
        double wanted = model.curve(from, metric).solve(from, metric, aim, share);
        if (goal.isHard()) {
            // The load can distort what was learned, so a hard limit takes the safer of both estimates.
            double first = model.firstCurve(from, metric).solve(from, metric, aim, share);
            if ((first - wanted) * model.relief() > 0) wanted = first;
        }
        if (!model.knowsDirection() && state.futileMoves == 0) wanted = move(direction, FIRST_FACTOR);

        if (!missed) wanted = keepAwayFromFailure(wanted, direction);
        int safe = goal.direction() == Goal.Direction.TRACK ? 0 : model.relief();
        double to = model.stopAtHome(bound(range.round(range.clamp(wanted), safe)));
        if (!missed && to == current && current == controller.home(seen)) return Choice.stay("the goal is met");

        if (direction < 0 && input > current && to >= current)
            return Choice.stay("the key is below what it bounds, which shrinks to it");
        if ((to - current) * direction > 0) {
            boolean urgent = inDanger || controller.prior() == null;
            return new Choice(
                    urgent ? Choice.Kind.RELIEVE : Choice.Kind.ADJUST,
                    to,
                    inDanger ? "the goal is in danger" : "the metric is off its set point");
        }
        if (move(direction, 1) != current) return Choice.stay("the move is smaller than one step");
        return state.missedSinceMillis == GoalState.NEVER || isBrief()
                ? Choice.stay("the key is at its bound")
                : lostAtBound();
    }

    /** A move towards the limit stays clear of a value that was in danger a short while ago. */
    private double keepAwayFromFailure(double wanted, int direction) {
        if (!state.remembersFailure(
                seen, FAILURE_CALM_TIMES * controller.timing().calmMillis())) return wanted;
        double safe = range.move(state.failedValue, -direction, FAILURE_DISTANCE);
        return (wanted - safe) * direction > 0 ? safe : wanted;
    }

    /** Returns the value that a hard goal's metric will have when a move takes effect, if it is heading for the limit. */
    private double metricAhead() {
        double trend = seen.metric() - seen.metricBefore();
        return goal.isHard() && goal.beyond(seen.metric() + trend, seen.metric())
                ? seen.metric() + trend
                : seen.metric();
    }

    private boolean isBrief() {
        return seen.nowMillis() - state.missedSinceMillis < controller.timing().windowMillis();
    }

    private Choice lostAtBound() {
        return Choice.lost(
                current >= seen.ceiling() ? "the total over all instances is reached" : "the key is at its bound");
    }

    private double move(int direction, double factor) {
        return bound(range.move(current, direction, factor));
    }

    private double bound(double value) {
        return controller.bound(value, seen);
    }
}
