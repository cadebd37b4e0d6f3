package dev.attune.tuning.control;

import dev.attune.tuning.control.GoalController.Choice;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next value for one tick in which the goal is missed. The key steps in the direction that helps, and stays away from
 * its declared value while the evidence says that this is better, even if the goal stays missed. Steps that fail are undone to where
 * they started. Updates the state; not thread-safe.
 */
final class ReliefPlanner {
    /** A smaller step is lost in the noise, and a larger one is a risk for the systems downstream. */
    private static final double FACTOR_MIN = 1.25;

    private static final double FACTOR_MAX = 2;

    /** The step after a failed one, if the throughput is noisy or a higher value was needed before. */
    private static final double FACTOR_MEDIUM = 1.5;

    /** A key limits nothing while less than this share of it is in use. */
    private static final double USAGE_BINDING = 0.6;

    /** A metric that fell to this share of its distance from the goal within two ticks is still recovering. */
    private static final double RECOVERING = 0.8;

    /** Without a throughput, a saturated metric can hide an effect. So this many steps are checked together. */
    private static final int FUTILE_STEPS_MAX = 3;

    /** A failed step is tried again after this share of the time for which the goal has been missed. */
    private static final double RETRY_SHARE = 0.5;

    /** The share if the current value was too small before the incident, and so will be after it. */
    private static final double RETRY_SHARE_SOON = 1 / 20.0;

    private final GoalController controller;
    private final Goal goal;
    private final GoalModel model;
    private final GoalState state;
    private final ReliefState relief;
    private final GoalObservation seen;
    private final ValueResult here;
    private final double current;
    private final double home;

    ReliefPlanner(GoalController controller, GoalModel model, GoalState state, GoalObservation seen) {
        this.controller = controller;
        this.goal = controller.goal();
        this.model = model;
        this.state = state;
        this.relief = state.relief;
        this.seen = seen;
        this.here = model.result();
        this.current = seen.current();
        this.home = controller.home(seen);
    }

    /** @param before the measurement before the move that this tick checks; null without one */
    Choice choose(@Nullable OperatingPoint before) {
        if (relief.atHome != null && relief.atHome.value() != home) relief.atHome = null;
        ValueResult start = relief.start;
        if (before != null && start != null && isBeyond(current, before.value())) checkStep(start, before);
        else checkUnprovenStep();
        if (current == home) compareAtHome();
        if (model.completesNothing()) relief.comparedMillis = seen.nowMillis();
        if (!Double.isNaN(state.undoTo)) return undo();
        if (followsGiveBack()) return takeBackCapacity();
        if (mayBeNoise()) return Choice.stay("the goal has been missed only briefly");
        if (goal.distance(seen.metric()) < RECOVERING * goal.distance(seen.metricBefore()))
            return Choice.stay("the metric is recovering");
        if (needsLargerStep()) {
            state.workElasticity = 1;
            relief.stopWaiting();
        }
        ValueResult waiting = relief.waiting;
        if (waiting != null && mayRetry(waiting)) {
            if (model.hasChangedSince(waiting)) state.workElasticity = 1;
            if (model.hasChangedSince(waiting) || isRetryDue(relief.waitingSinceMillis)) relief.stopWaiting();
        }
        return step();
    }

    /**
     * Checks a step of a capacity although the goal is met, and returns its undo if the work itself has got slower. A queue also
     * empties into more threads that complete less.
     */
    Optional<Choice> checkWhileGoalIsMet(@Nullable OperatingPoint before) {
        if (!model.measuresWork()) return Optional.empty();
        ValueResult start = relief.start;
        if (before != null && start != null && isBeyond(current, before.value())) {
            if (model.isSlowerThan(start) && model.completesLessThan(start.point())) failStep(start);
            else keepStep(start);
        }
        return state.undoTo < current ? Optional.of(undo()) : Optional.empty();
    }

    /** The work that a pool completes shows its capacity only while the goal is missed. */
    private void checkUnprovenStep() {
        ValueResult start = relief.unproven;
        if (start == null || isBrief()) return;
        // The windows at the start and the end of a lock have little work at any size.
        long steadyMillis = seen.nowMillis() - Math.max(state.missedSinceMillis, relief.comparedMillis);
        if (model.completesMoreThan(start.point())) keepStep(start);
        else if (looksWorseThan(start) && steadyMillis >= controller.timing().settleMillis()) failStep(start);
    }

    private boolean looksWorseThan(ValueResult lower) {
        return !model.completesNothing() && (model.completesLessThan(lower.point()) || model.isSlowerThan(lower));
    }

    private void keepStep(ValueResult start) {
        state.effective = true;
        relief.helped = true;
        state.endFutileMoves();
        if (!model.measuresWork()) return;
        ValueResult proven = relief.unproven == null ? start : relief.unproven;
        boolean proves = model.completesMoreThan(proven.point());
        relief.unproven = proves ? null : proven;
        state.workElasticity = proves ? 1 : 0;
        if (proves) relief.failures = 0;
    }

    private void failStep(ValueResult start) {
        if (model.measuresWork()) state.workElasticity = 0;
        // Spare capacity does no harm, but a lowered limit holds work back, so it must prove itself again.
        relief.helped &= model.isCapacity();
        // The throughput is past its peak, which may be lower still: the earlier steps may have started during a stall
        // or a warm-up.
        if (model.measuresWork()
                && model.completesLessThan(start.point())
                && relief.comparedMillis < state.missedSinceMillis) relief.atHome = null;
        ValueResult unproven = relief.unproven;
        ValueResult back =
                unproven == null || state.durations.keepsPace(unproven.value(), start.value()) ? start : unproven;
        state.undoSteps(back, seen.nowMillis());
        if (isBeyond(back.value(), home)) return;
        state.undoTo = home;
        relief.left = here;
    }

    /** The gain of a small step can be lost in the noise. If the backlog then grows without it, there is nothing left to protect. */
    private boolean needsLargerStep() {
        double tried =
                state.observations.stream().mapToDouble(OperatingPoint::value).reduce(relief.useless, Math::max);
        return relief.failures == 1
                && tried <= FACTOR_MEDIUM * current
                && seen.overload() >= FACTOR_MAX
                && here.growing();
    }

    /** A brief miss does not show what a pool can carry. After an undo, it first works off what the step left, unless it has got faster. */
    private boolean mayRetry(ValueResult waiting) {
        if (!model.isCapacity()) return true;
        long pause = seen.nowMillis() - state.changedMillis;
        return !isBrief()
                && (pause >= 2 * controller.timing().settleMillis() || model.completesMoreThan(waiting.point()));
    }

    private Choice step() {
        ValueResult unproven = relief.unproven;
        if (unproven != null && looksWorseThan(unproven)) return Choice.MEASURING;
        if (model.relief() > 0 && (!seen.binding() || seen.usage() < USAGE_BINDING * current))
            return giveUp("the key is not the bottleneck");
        // More connections or threads would only block as well, and stay blocked after the step is undone.
        if (model.measuresWork() && model.completesNothing()) return Choice.lost(GoalStep.NO_WORK);
        if (move(1) == current)
            return giveUp(
                    current >= seen.ceiling() ? "the total over all instances is reached" : "the key is at its bound");
        double to = chooseValue();
        if (to == current)
            return giveUp(model.measuresWork() ? "a higher value completed no more work" : "no other value was better");
        if (state.futileMoves == 0) relief.start = here;
        return new Choice(Choice.Kind.RELIEVE, to, "the goal is missed");
    }

    private double chooseValue() {
        if (isBeyond(home, current)) return home;
        return Double.isNaN(relief.useless) ? move(Math.min(chooseFactor(), limitFactor())) : current;
    }

    /** A pool that almost keeps up has little to gain from a large step, and all its good responses to lose. */
    private double limitFactor() {
        if (Double.isNaN(seen.overload())) return FACTOR_MAX;
        // If the last step cost no speed and is already used up, the load is rising.
        boolean rises = state.durations.keepsPace(state.previous, current);
        return Math.max(FACTOR_MIN, rises ? seen.overload() * seen.overload() : seen.overload());
    }

    /** Returns the factor by which the model expects to meet the goal. */
    private double chooseFactor() {
        if (!model.measuresWork() && (state.futileMoves > 0 || (here.growing() && relief.failures > 0)))
            return FACTOR_MAX;
        if (!model.knowsDirection()) return FACTOR_MIN;
        if (model.limitsFailures()) {
            // Halfway between the usual share and the goal, both a recovery and a further decline show in the metric.
            double aim = (goal.value() + (Double.isNaN(relief.usual) ? 0 : relief.usual)) / 2;
            return Math.min(FACTOR_MAX, (1 - aim) / Math.max(0, 1 - seen.metric()));
        }
        if (model.measuresWork() && state.workElasticity <= 0)
            return state.work.isNoisy() || isBeyond(relief.metValue, current) ? FACTOR_MEDIUM : FACTOR_MIN;
        ResponseCurve curve = model.curve(current, seen.metric());
        double change = curve.metricChange(seen.metric(), controller.aim()) / curve.elasticity();
        return Math.max(FACTOR_MIN, Math.min(FACTOR_MAX, StrictMath.exp(Math.abs(change))));
    }

    /** The system may have got worse since the first of several steps, so the last one is also checked separately. */
    private void checkStep(ValueResult start, OperatingPoint before) {
        boolean helped = model.isBetter(here, start)
                || model.isBetter(here, new ValueResult(before, start.drift(), start.growing()))
                || model.worksMoreAtOnceThan(before);
        if (helped) {
            keepStep(start);
            return;
        }
        state.futileMoves++;
        if (!mayStillHelp(start)) failStep(start);
    }

    /** A backlog still grows after a step that is too small. Without a stated direction, the first step must help at once. */
    private boolean mayStillHelp(ValueResult start) {
        if (model.measuresWork() || (!model.knowsDirection() && relief.failures == 0)) return false;
        boolean drainsFaster = start.drift() < 0 && here.drift() < start.drift();
        if (here.growing() || drainsFaster || mustStayAway()) return true;
        // Spare capacity may stay at the bound, but a limit must not hold work back in vain.
        if (move(1) == current) return model.isCapacity();
        return relief.failures == 0 && state.futileMoves < FUTILE_STEPS_MAX;
    }

    /** Compares the declared value with the one that was left for it, and goes back if that was better. */
    private void compareAtHome() {
        ValueResult left = relief.left;
        relief.atHome = model.completesNothing() ? null : here;
        relief.left = null;
        relief.helped = false;
        if (left == null) return;
        if (left.value() != relief.useless && model.isBetter(left, here)) {
            state.undoTo = left.value();
            relief.helped = true;
            relief.comparedMillis = seen.nowMillis();
            relief.waitAt(left, seen.nowMillis());
            return;
        }
        // For a pool, the pause started with the undo.
        boolean paused = model.measuresWork() && relief.waiting != null && left.value() == relief.useless;
        relief.waitAt(here, paused ? relief.waitingSinceMillis : seen.nowMillis());
        relief.useless = home;
        if (model.statesDirection()) return;
        // The other direction is tried only if the metric got worse with the step, and better again without it.
        boolean reverses = model.isClearlyCloser(here, left);
        state.sign = reverses ? -model.sign() : 0;
        state.effective = false;
        if (relief.failures <= 1 && (reverses || here.growing())) relief.stopWaiting();
    }

    private Choice undo() {
        double to = controller.bound(state.undoTo, seen);
        if (isBeyond(to, current)) return new Choice(Choice.Kind.UNDO, to, "the declared value was worse");
        return new Choice(Choice.Kind.UNDO, to, "the last step brought no clear improvement and is undone");
    }

    private Choice giveUp(String why) {
        if (!isBeyond(current, home)
                || beatsHome()
                || mustStayAway()
                || isBrief()
                || !isRetryDue(relief.comparedMillis)) return Choice.lost(why);
        state.undoTo = home;
        state.endFutileMoves();
        relief.left = here;
        relief.failures++;
        return new Choice(
                Choice.Kind.GIVE_UP,
                home,
                "the goal cannot be held (" + why + "), so the declared value applies again");
    }

    /**
     * Returns whether the evidence favors the current value. A throughput can be compared with an earlier one. A metric alone also
     * follows the load, so there it is enough that the steps in the stated direction have helped.
     */
    private boolean beatsHome() {
        ValueResult atHome = relief.atHome;
        if ((atHome != null && model.isBetter(here, atHome)) || here.drift() < 0) return true;
        return relief.helped && model.statesDirection() && !model.measuresWork();
    }

    /** A hard limit is not put at risk for a comparison, once the key is known to affect it. */
    private boolean mustStayAway() {
        return goal.isHard() && state.effective;
    }

    /** A recovery downstream may change no measurement at the current value, so only another step can find it. */
    private boolean isRetryDue(long sinceMillis) {
        GoalController.Timing timing = controller.timing();
        boolean soon = isBeyond(relief.metValue, current);
        long backoff = (long) ((soon ? RETRY_SHARE_SOON : RETRY_SHARE) * (sinceMillis - state.missedSinceMillis));
        // A pool near its limit misses its goal in many short incidents, so its pause grows with the failures too.
        if (!soon && model.measuresWork()) backoff = Math.max(backoff, relief.failures * timing.calmMillis());
        long least = Math.max(soon ? 0 : timing.calmMillis(), 2 * timing.settleMillis());
        return seen.nowMillis() - sinceMillis >= Math.max(least, Math.min(timing.probeMillis(), backoff));
    }

    private boolean followsGiveBack() {
        return isBeyond(state.previous, current)
                && state.previous == controller.bound(state.previous, seen)
                && state.missedSinceMillis >= state.changedMillis
                && seen.nowMillis() - state.changedMillis < controller.timing().calmMillis();
    }

    private Choice takeBackCapacity() {
        state.fail(current, seen.throughput(), seen.nowMillis());
        double to = model.limitsFailures() ? Math.max(state.previous, move(chooseFactor())) : state.previous;
        relief.start = here;
        return new Choice(Choice.Kind.RESTORE, to, "the goal is missed since the last change");
    }

    /** A step is compared with this measurement, so its window must not reach back to before the problem. */
    private boolean mayBeNoise() {
        if (!isBrief() || recurs()) return false;
        // A counter has its first rate one report later than a gauge has a value.
        boolean comparesWork = model.isCapacity() && controller.direction().namesThroughput();
        boolean slight = goal.excess(seen.metric()) < goal.deadBand();
        return !model.knowsDirection() || (!goal.isHard() && (slight || comparesWork || model.relief() < 0));
    }

    /** Returns whether the goal is missed again and again while the throughput holds, as with a pool that has no headroom. */
    private boolean recurs() {
        OperatingPoint last = state.last;
        return seen.nowMillis() - state.missEndedMillis < controller.timing().calmMillis()
                && last != null
                && seen.throughput() >= last.throughput();
    }

    private boolean isBrief() {
        return seen.nowMillis() - state.missedSinceMillis < controller.timing().windowMillis();
    }

    /** Returns whether a value is further in the direction that helps than another. */
    private boolean isBeyond(double value, double other) {
        return (value - other) * model.relief() > 0;
    }

    private double move(double factor) {
        return controller.bound(controller.range().move(current, model.relief(), factor), seen);
    }
}
