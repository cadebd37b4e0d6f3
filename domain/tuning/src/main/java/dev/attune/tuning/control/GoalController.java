package dev.attune.tuning.control;

import dev.attune.model.Bytes;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Moves a key so that a metric meets a goal, with a model that learns while it runs. {@link GoalModel} estimates how the metric and
 * the completed work respond to the key. {@link ReliefPlanner} leaves the declared value while the goal is missed, and
 * {@link ReturnPlanner} returns to it. A goal with a set point uses {@link SetPointPlanner} instead of both.
 *
 * @param prior the gain that the policy states, which is the first estimate; null without one
 * @param range the values that the key may take
 */
public record GoalController(Goal goal, @Nullable Model prior, ValueRange range, Timing timing, KeyDirection direction)
        implements Controller {
    /** The name of the proxy metric in stored decisions. */
    public static final String PROXY = "deputy";

    /**
     * The waiting times of a goal.
     *
     * @param windowMillis the longest window of the metric and the throughput
     * @param settleMillis the time until that window contains only data from after a change
     * @param calmMillis the unit of the waits before a retry and before capacity is given back
     * @param probeMillis how long the goal must be met before a smaller capacity is tried without a sign of lower load
     */
    public record Timing(long windowMillis, long settleMillis, long calmMillis, long probeMillis) {
        /** Returns how long a step that does not help may last until it is undone. */
        public long trialMillis() {
            return 2 * settleMillis;
        }

        /** Returns how long a failure under the same conditions is remembered. */
        long memoryMillis() {
            return 6 * probeMillis;
        }
    }

    /** The value that a tick wants next; NaN to leave the key alone. */
    record Choice(Kind kind, double value, String reason) {
        static final Choice MEASURING = stay("the last change is still being measured");

        /** The purpose of a choice. */
        enum Kind {
            STAY,
            ADJUST,
            RELIEVE,
            RESTORE,
            UNDO,
            GIVE_BACK,
            RETURN,
            GIVE_UP,
            LOST
        }

        /** Returns whether the value is the declared one, or is between values that were measured. */
        boolean restores() {
            return kind == Kind.RESTORE || kind == Kind.UNDO || kind == Kind.RETURN || kind == Kind.GIVE_UP;
        }

        static Choice stay(String reason) {
            return new Choice(Kind.STAY, Double.NaN, reason);
        }

        static Choice lost(String why) {
            return new Choice(Kind.LOST, Double.NaN, "the goal cannot be held (" + why + ")");
        }
    }

    /** Runs one tick. */
    public GoalStep step(Bytes stored, GoalObservation measured) {
        GoalState state = GoalState.decode(stored);
        state.observe(measured);
        GoalObservation seen = noteWork(state, measured);
        GoalModel model = new GoalModel(this, state, seen);
        if (isMissed(model, seen.metric())) noteMiss(state, seen.nowMillis());
        else state.meet(seen.nowMillis());
        if (seen.current() == home(seen)) {
            state.relief.homeMillis = seen.nowMillis();
            state.relief.unproven = null;
        }
        Choice choice = choose(model, state, seen);
        state.last = seen.point();
        state.proposed = choice.value;

        TreeMap<String, Double> evidence = collectEvidence(model, state, seen);
        if (choice.kind == Choice.Kind.LOST || choice.kind == Choice.Kind.GIVE_UP) evidence.put(GoalStep.LOST, 1.0);
        if (choice.kind == Choice.Kind.UNDO || choice.kind == Choice.Kind.GIVE_UP) evidence.put(GoalStep.UNDOES, 1.0);
        boolean change = !Double.isNaN(choice.value) && choice.value != seen.current();
        boolean restores = choice.restores();
        Proposal proposal = change
                ? new Proposal(
                        Setting.of(choice.value),
                        true,
                        restores || choice.kind == Choice.Kind.RELIEVE,
                        choice.reason,
                        evidence)
                : Proposal.none(Setting.of(seen.current()), choice.reason, evidence);
        return new GoalStep(
                proposal, state.encode(), restores, model.stop(), to -> predict(choice, model, state, seen, to));
    }

    private Choice choose(GoalModel model, GoalState state, GoalObservation seen) {
        double current = seen.current();
        if (range.clamp(current) != current)
            return new Choice(Choice.Kind.RESTORE, range.clamp(current), "the value is outside of its bounds");
        if (model.stopAtHome(current) != current)
            return new Choice(Choice.Kind.RESTORE, home(seen), "the value is on the wrong side of the declared value");
        Optional<Choice> harmful = undoHarmful(model, state, seen);
        if (harmful.isPresent()) return harmful.get();
        boolean measuring = seen.nowMillis() - state.changedMillis < timing.settleMillis || model.needsMoreData();
        OperatingPoint from = state.baseline;
        if (from != null
                && !Double.isNaN(from.throughput())
                && Double.isNaN(seen.throughput())
                && isRelief(model, from, seen))
            return undoUnchecked(model, state, seen).orElse(Choice.MEASURING);
        OperatingPoint before = measuring ? null : model.learn();
        if (model.hasSetPoint()) {
            SetPointPlanner planner = new SetPointPlanner(this, model, state, seen);
            return measuring ? planner.whileMeasuring() : planner.choose();
        }
        if (measuring) return Choice.MEASURING;
        ReliefPlanner relief = new ReliefPlanner(this, model, state, seen);
        if (goal.excess(seen.metric()) > 0) return relief.choose(before);
        Optional<Choice> undo = relief.checkWhileGoalIsMet(before);
        if (undo.isPresent()) return undo.get();
        state.undoTo = Double.NaN;
        state.endFutileMoves();
        long metMillis = seen.nowMillis() - state.relief.missedMillis;
        boolean recent = metMillis < (model.measuresWork() ? timing.probeMillis : timing.calmMillis);
        state.relief.endIncident(current, current != home(seen), model.isCapacity(), recent);
        return new ReturnPlanner(this, model, state, seen).choose();
    }

    private void noteMiss(GoalState state, long nowMillis) {
        long pause = nowMillis - state.relief.missedMillis;
        if (pause > timing.calmMillis) state.relief.recurrenceMillis = pause <= timing.probeMillis ? pause : 0;
        state.relief.missedMillis = nowMillis;
        state.miss(nowMillis);
    }

    /** Returns the allowed value that is nearest to the declared one. */
    double home(GoalObservation seen) {
        return bound(seen.declared(), seen);
    }

    /** Returns the nearest value within the range and the total. */
    double bound(double value, GoalObservation seen) {
        return range.clamp(Math.min(value, seen.ceiling()));
    }

    private GoalObservation noteWork(GoalState state, GoalObservation seen) {
        if (seen.nowMillis() - state.changedMillis < timing.settleMillis) {
            state.work.skip();
            return seen;
        }
        state.durations.add(seen.current(), seen.workSeconds());
        boolean overloaded =
                goal.excess(seen.metric()) > 0 && seen.nowMillis() - state.missedSinceMillis >= timing.windowMillis;
        return seen.withThroughput(state.work.add(seen.throughput(), overloaded, seen.nowMillis()));
    }

    /** A soft set point is missed only outside of its dead band, and a hard one only beyond the goal itself. */
    private boolean isMissed(GoalModel model, double metric) {
        if (!model.hasSetPoint() || goal.direction() == Goal.Direction.TRACK) return goal.excess(metric) > 0;
        return goal.isHard() ? goal.beyond(metric, goal.value()) : goal.excess(metric) >= goal.deadBand();
    }

    private TreeMap<String, Double> collectEvidence(GoalModel model, GoalState state, GoalObservation seen) {
        TreeMap<String, Double> evidence = new TreeMap<>(model.checked());
        evidence.put("metric", seen.metric());
        evidence.put("goal", goal.value());
        if (model.hasSetPoint()) evidence.put(GoalStep.AIM, aim());
        if (!Double.isNaN(seen.throughput())) evidence.put(GoalStep.THROUGHPUT, seen.throughput());
        evidence.put(GoalStep.FAILED_STEPS, (double) state.relief.failures);
        evidence.put(GoalStep.TRIAL_SECONDS, timing.trialMillis() / 1_000.0);
        if (state.relief.unproven != null) evidence.put(GoalStep.UNPROVEN_FROM, state.relief.unproven.value());
        if (!Double.isNaN(seen.usage())) evidence.put(PROXY, seen.usage());
        evidence.put(GoalStep.DECLARED, seen.declared());
        evidence.put(
                GoalStep.ELASTICITY, model.curve(seen.current(), seen.metric()).elasticity());
        evidence.put(GoalStep.KEY_STEP, range.step());
        evidence.put(GoalStep.MISSED_SECONDS, Math.max(0, seen.nowMillis() - state.missedSinceMillis) / 1_000.0);
        return evidence;
    }

    private static double predict(Choice choice, GoalModel model, GoalState state, GoalObservation seen, double to) {
        if (choice.kind == Choice.Kind.GIVE_BACK || choice.restores()) return Double.NaN;
        return model.predict(state.baseline == null ? seen.point() : state.baseline, to);
    }

    /** Runs a tick without data. It only notes a new value of the key, and undoes a step that does harm or cannot be checked. */
    public GoalStep stepWithoutData(Bytes stored, GoalObservation seen) {
        GoalState state = GoalState.decode(stored);
        state.observe(seen);
        GoalModel model = new GoalModel(this, GoalState.decode(stored), seen);
        Optional<Choice> undo = undoHarmful(model, state, seen).or(() -> undoUnchecked(model, state, seen));
        Proposal proposal = undo.map(
                        each -> new Proposal(Setting.of(each.value), true, true, each.reason, new TreeMap<>()))
                .orElseGet(() -> Proposal.none(Setting.of(seen.current()), "not evaluated"));
        return new GoalStep(proposal, state.baseline == null ? stored : state.encode(), true, "", to -> Double.NaN);
    }

    /** Ends a step that added capacity and has not proved itself yet. The danger to a hard goal may itself be what harms the application. */
    private Optional<Choice> undoHarmful(GoalModel model, GoalState state, GoalObservation seen) {
        // A rising load makes an application worse too, so the step must also have failed to bring its gain.
        boolean isToBlame = state.previous < seen.current() && seen.harmedGain() < seen.current() / state.previous;
        if (!isToBlame || goal.isHard()) return Optional.empty();
        ValueResult unproven = state.relief.unproven;
        OperatingPoint from = state.baseline == null && unproven != null ? unproven.point() : state.baseline;
        if (from == null || !isRelief(model, from, seen)) return Optional.empty();
        state.workElasticity = 0;
        state.undoSteps(new ValueResult(from, 0, false), seen.nowMillis());
        return Optional.of(new Choice(Choice.Kind.UNDO, from.value(), GoalStep.HARMFUL));
    }

    /** Requests that hang are not measured, so a step that added capacity is undone if it cannot be checked in twice the usual time. */
    private Optional<Choice> undoUnchecked(GoalModel model, GoalState state, GoalObservation seen) {
        OperatingPoint from = state.baseline;
        if (from == null
                || !isRelief(model, from, seen)
                || seen.nowMillis() - state.changedMillis < timing.trialMillis()) return Optional.empty();
        state.undoSteps(new ValueResult(from, 0, false), seen.nowMillis());
        return Optional.of(new Choice(Choice.Kind.UNDO, from.value(), "the last step cannot be checked and is undone"));
    }

    /** Returns whether the key was raised from a value that missed the goal. */
    private boolean isRelief(GoalModel model, OperatingPoint from, GoalObservation seen) {
        return from.value() < seen.current() && !model.hasSetPoint() && goal.excess(from.metric()) > 0;
    }

    /** Returns the share by which moves aim at the safe side of the goal. */
    double margin() {
        if (goal.direction() == Goal.Direction.TRACK) return 0;
        if (prior == null) return 2 * goal.deadBand();
        return goal.isHard() ? Model.MARGIN : 0;
    }

    /** Returns the value of the metric at which moves aim. */
    double aim() {
        return goal.value() + Math.abs(goal.value()) * margin() * goal.wantedChange(goal.value());
    }
}
