package dev.attune.tuning.control;

import dev.attune.tuning.control.GoalController.Choice;

/**
 * Moves the key back to its declared value, for one tick in which the goal is met. A lowered limit holds work back, so it returns as
 * soon as the metric allows. Spare capacity costs little and the next peak may need it, so it is given back late, by the best evidence
 * available: the usage of the key, else the throughput, else a small probe. Updates the state; not thread-safe.
 */
final class ReturnPlanner {
    /** The metric must be at least this share of the goal away from it. */
    private static final double SPARE_MIN = 0.1;

    /** With this share of the usual distance from the goal, the cause of a lowered limit may be gone. */
    private static final double SPARE_AMPLE = 0.75;

    private static final double USUAL_WEIGHT = 0.05;
    private static final double USAGE_HEADROOM = 1.5;
    private static final double PROBE_FACTOR = 1.25;
    private static final double LIMIT_PROBE_FACTOR = 1.03;

    /** A lowered limit is probed after this share of the time since it left the declared value. */
    private static final double LIMIT_PROBE_SHARE = 1 / 30.0;

    private static final double PAUSE_MARGIN = 1.5;
    private static final int HOLD_CALM_TIMES = 3;
    private static final int FAILURE_HOLD_TIMES = 4;
    private static final Choice MET = Choice.stay("the goal is met");

    private final GoalController controller;
    private final GoalModel model;
    private final GoalState state;
    private final GoalObservation seen;
    private final int relief;
    private final double current;
    private final double home;

    ReturnPlanner(GoalController controller, GoalModel model, GoalState state, GoalObservation seen) {
        this.controller = controller;
        this.model = model;
        this.state = state;
        this.seen = seen;
        this.relief = model.relief();
        this.current = seen.current();
        this.home = controller.home(seen);
    }

    Choice choose() {
        state.calmSinceMillis = Math.min(state.calmSinceMillis, seen.nowMillis());
        double spare = -controller.goal().excess(seen.metric());
        double usual = state.relief.usual;
        if (current == home)
            state.relief.usual = Double.isNaN(usual) ? seen.metric() : usual + USUAL_WEIGHT * (seen.metric() - usual);
        double usualSpare = Double.isNaN(usual) ? 1 : -controller.goal().excess(usual);
        if (relief < 0 && current < home && !controller.goal().isHard() && spare >= SPARE_AMPLE * usualSpare)
            return raiseLimit();
        boolean byUsage = relief > 0 && !Double.isNaN(seen.usage());
        double load = byUsage ? seen.usage() : relief > 0 ? seen.throughput() : Double.NaN;
        if (byUsage) state.capacity = current / USAGE_HEADROOM;
        else if (!Double.isNaN(load) && !(load < state.capacity)) state.capacity = load;
        if (spare < SPARE_MIN || seen.hasOutliers()) {
            state.calmSinceMillis = seen.nowMillis();
            state.lowSinceMillis = GoalState.NEVER;
            return MET;
        }
        Choice back = followLoad(load, byUsage);
        long probeMillis =
                Double.isNaN(load) ? holdMillis() : controller.timing().probeMillis();
        if (back.kind() != Choice.Kind.STAY || byUsage || seen.nowMillis() - state.calmSinceMillis < probeMillis)
            return back;
        return giveBack(
                controller.range().move(current, -relief, PROBE_FACTOR), "the goal has been met for a long time");
    }

    /** Probes with a small step. If that leaves room too, it approaches a value that has just missed the goal, or else the declared one. */
    private Choice raiseLimit() {
        double factor = LIMIT_PROBE_FACTOR;
        if (state.previous < current) {
            double gap = state.failedValue / current;
            if (!(gap > 1)
                    || seen.nowMillis() - state.failedMillis
                            >= controller.timing().calmMillis())
                return new Choice(Choice.Kind.RETURN, home, "the goal is met with room to spare");
            factor = gap > PROBE_FACTOR ? StrictMath.sqrt(gap) : gap;
        } else if (seen.nowMillis() - state.changedMillis < probePauseMillis()) {
            return MET;
        }
        double to = Math.min(home, controller.range().move(current, 1, factor));
        return new Choice(Choice.Kind.RETURN, to, "the goal is met with room to spare");
    }

    /** If the smallest step up has missed the goal, the pause is long enough to meet the goal on average. */
    private double probePauseMillis() {
        GoalController.Timing timing = controller.timing();
        double next = controller.range().move(current, 1, LIMIT_PROBE_FACTOR);
        double settleTimes = state.observations.stream()
                .filter(each -> each.value() == next && next == state.failedValue)
                .mapToDouble(each -> (1 + controller.goal().excess(each.metric())) * PAUSE_MARGIN)
                .findAny()
                .orElse(0);
        return Math.max(
                LIMIT_PROBE_SHARE * (seen.nowMillis() - state.relief.homeMillis),
                Math.min((double) timing.calmMillis(), settleTimes * timing.settleMillis()));
    }

    private Choice followLoad(double load, boolean byUsage) {
        if (!(load < state.capacity * GoalState.LOAD_FALLEN)) {
            state.lowSinceMillis = GoalState.NEVER;
            return MET;
        }
        state.lowPeak = state.lowSinceMillis == GoalState.NEVER ? load : Math.max(state.lowPeak, load);
        state.lowSinceMillis = Math.min(state.lowSinceMillis, seen.nowMillis());
        if (seen.nowMillis() - state.lowSinceMillis < holdMillis()) return MET;
        double share = state.lowPeak / state.capacity;
        double needed = current * (byUsage ? share : StrictMath.pow(share, GoalState.LOAD_EXPONENT));
        return giveBack(
                controller.range().clamp(controller.range().round(needed, 1)),
                "the goal is met and the load has fallen");
    }

    /** Returns how long spare capacity is kept: long enough for the next peak, if peaks recur. */
    private long holdMillis() {
        return Math.max(HOLD_CALM_TIMES * controller.timing().calmMillis(), 2 * state.relief.recurrenceMillis);
    }

    private Choice giveBack(double wanted, String reason) {
        double to = wanted;
        if (state.remembersFailure(seen, FAILURE_HOLD_TIMES * holdMillis())) {
            double safe = controller.range().move(state.failedValue, relief, PROBE_FACTOR);
            if ((safe - to) * relief > 0) to = safe;
        }
        to = model.stopAtHome(to);
        return (current - to) * relief <= 0 ? MET : new Choice(Choice.Kind.GIVE_BACK, to, reason);
    }
}
