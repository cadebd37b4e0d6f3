package dev.attune.tuning.control;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Changes a key while a condition holds, in steps that grow with the severity, and restores it after recovery. Supports
 * strings and booleans as well as numbers. Missing data pauses all timers.
 *
 * @param steps sorted by ascending {@code at}; the last one that is reached applies
 * @param forMillis how long the condition must hold without interruption
 * @param back how the value is restored
 * @param range the values that the key may take; null if it has no bounds, and then a relative step is not repeated
 * @param conditions the conditions as written, for explanations
 * @param follows whether a falling severity selects a lower step again
 */
public record ThresholdController(
        List<Step> steps,
        long forMillis,
        Return back,
        @Nullable ValueRange range,
        Conditions conditions,
        boolean follows)
        implements Controller {
    /** The evidence that names how long the phase has lasted. Decisions of version 26f2b12, which had other rules, lack it. */
    public static final String PHASE_SECONDS = "phaseSeconds";

    /** Creates a controller for a key without bounds. */
    public ThresholdController(List<Step> steps, long forMillis, Return back) {
        this(steps, forMillis, back, null, new Conditions("when", "clear", ""), false);
    }

    public ThresholdController {
        steps = List.copyOf(steps);
        if (steps.isEmpty()) throw new IllegalArgumentException("steps: none (expected: at least one)");
        for (int i = 1; i < steps.size(); i++)
            if (!(steps.get(i).at() > steps.get(i - 1).at()))
                throw new IllegalArgumentException("steps: at " + steps.get(i).at() + " (expected: rising)");
        if (forMillis < 0) throw new IllegalArgumentException("forMillis: " + forMillis + " (expected: >= 0)");
    }

    /**
     * The texts of the trigger and the recovery condition.
     *
     * @param explain the trigger in words, with {@code {1}} for the first measured value; empty for none
     */
    public record Conditions(String when, String clear, String explain) {}

    /**
     * The change for one level of severity.
     *
     * @param at the severity from which the step applies; negative infinity for any
     * @param factor the multiplier of the value; NaN if {@code set} applies
     * @param set the new value; its text is empty if {@code factor} applies
     */
    public record Step(double at, double factor, Setting set) {
        boolean isRelative() {
            return !Double.isNaN(factor);
        }
    }

    /**
     * How the value is restored after recovery.
     *
     * @param forMillis how long the recovery condition must hold
     * @param to the value to restore; its text is empty for the declared value
     * @param factor the largest relative move, such as 0.1 for 10%; 0 to restore the value in one move
     * @param everyMillis the interval between two such moves
     */
    public record Return(long forMillis, Setting to, double factor, long everyMillis) {}

    /** The phase of the state machine. */
    public enum Phase {
        OK,
        PENDING,
        FIRING,
        CLEARING
    }

    /**
     * The state between ticks.
     *
     * @param sinceMillis when the phase began
     * @param observedMillis for how much of the phase data was available
     * @param step the index of the step that applied last; -1 for none
     * @param before the declared value, to which the policy returns; its text is empty before the first step
     */
    public record State(Phase phase, long sinceMillis, long observedMillis, int step, Setting before) {
        /** The initial state. */
        public static final State START = new State(Phase.OK, 0, 0, -1, Setting.of(""));

        public boolean hasFired() {
            return phase == Phase.FIRING || phase == Phase.CLEARING;
        }

        /** Returns the state of an incident whose value a rollback has brought back. */
        public static State resumed(Setting declared, long nowMillis) {
            return new State(Phase.FIRING, nowMillis, 0, 0, declared);
        }

        /** Returns this state with another value to return to. */
        public State returningTo(Setting declared) {
            return hasFired() ? new State(phase, sinceMillis, observedMillis, step, declared) : this;
        }

        /** Appends the canonical form. */
        public void write(Encoder out) {
            out.varint(phase.ordinal())
                    .varint(sinceMillis)
                    .varint(observedMillis)
                    .varint(step + 1L);
            before.write(out);
        }

        /** Reads what {@link #write} wrote. */
        public static State read(Decoder in) {
            return new State(
                    in.enumValue(Phase.values()), in.varint(), in.varint(), in.varint(1_000) - 1, Setting.read(in));
        }
    }

    /**
     * The inputs of one tick.
     *
     * @param known whether the trigger condition could be evaluated
     * @param breached whether the trigger condition holds
     * @param clear whether the recovery condition holds
     * @param size the severity
     * @param elapsedMillis the time since the previous tick
     */
    public record Observation(
            boolean known, boolean breached, boolean clear, double size, long nowMillis, long elapsedMillis) {}

    /** The next state and the proposal of one tick. */
    public record Result(State state, Proposal proposal) {}

    /** Runs one tick. */
    public Result step(State state, Setting current, Observation seen) {
        if (!seen.known()) return new Result(state, Proposal.none(current, "the condition is not known"));
        long observed = state.observedMillis() + (state.phase() == Phase.OK ? 0 : seen.elapsedMillis());
        State now = new State(state.phase(), state.sinceMillis(), observed, state.step(), state.before());
        Result result = switch (state.phase()) {
            case OK -> ok(now, current, seen);
            case PENDING -> pending(now, current, seen);
            case FIRING -> firing(now, current, seen);
            case CLEARING -> clearing(now, current, seen);
        };
        Proposal wanted = result.proposal();
        TreeMap<String, Double> evidence = new TreeMap<>(Map.of(PHASE_SECONDS, observed / 1_000.0));
        return new Result(result.state(), new Proposal(wanted.to(), wanted.change(), false, wanted.reason(), evidence));
    }

    private Result ok(State state, Setting current, Observation seen) {
        if (!seen.breached()) return new Result(state, Proposal.none(current, "the condition does not hold"));
        State pending = enter(Phase.PENDING, state, seen);
        return forMillis == 0
                ? fire(pending, current, seen)
                : new Result(pending, Proposal.none(current, "the condition begins to hold"));
    }

    private Result pending(State state, Setting current, Observation seen) {
        if (!seen.breached())
            return new Result(
                    enter(Phase.OK, state, seen), Proposal.none(current, "the condition did not hold long enough"));
        if (state.observedMillis() < forMillis)
            return new Result(state, Proposal.none(current, "the condition holds, but not long enough yet"));
        return fire(state, current, seen);
    }

    private Result fire(State state, Setting current, Observation seen) {
        int reached = reached(seen.size());
        if (reached < 0) return new Result(state, Proposal.none(current, "the breach is smaller than any step"));
        Setting before = state.before().text().isEmpty() ? current : state.before();
        State firing = new State(Phase.FIRING, seen.nowMillis(), 0, reached, before);
        return new Result(firing, propose(steps.get(reached), current, "the condition holds"));
    }

    private Result firing(State state, Setting current, Observation seen) {
        if (seen.clear())
            return new Result(enter(Phase.CLEARING, state, seen), Proposal.none(current, "the recovery time begins"));
        int reached = reached(seen.size());
        if (!seen.breached() || reached < 0)
            return new Result(state, Proposal.none(current, "it waits for the recovery condition"));
        Step step = steps.get(reached);
        if (reached > state.step()) {
            State grown = new State(Phase.FIRING, seen.nowMillis(), 0, reached, state.before());
            return new Result(grown, propose(step, current, "the severity has grown"));
        }
        if (step.isRelative() && range == null)
            return new Result(
                    state, Proposal.none(current, "a relative step is repeated only within a range or an envelope"));
        if (!step.isRelative() && reached < state.step() && !follows)
            return new Result(state, Proposal.none(current, "it waits for the recovery condition"));
        return new Result(state, propose(step, current, "the condition still holds"));
    }

    private Result clearing(State state, Setting current, Observation seen) {
        if (!seen.clear())
            return new Result(enter(Phase.FIRING, state, seen), Proposal.none(current, "the recovery was interrupted"));
        if (state.observedMillis() < back.forMillis())
            return new Result(state, Proposal.none(current, "the recovery time is not over"));
        Setting home = bounded(back.to().text().isEmpty() ? state.before() : back.to(), 0);
        if (home.text().isEmpty() || home.sameAs(current))
            return new Result(State.START, Proposal.none(current, "the value is restored"));
        Setting next = toward(current, home);
        // Sets the timer so that the next partial move waits for its interval. The last move resets the state.
        long credit = Math.max(0, back.forMillis() - back.everyMillis());
        State then = next.sameAs(home)
                ? State.START
                : new State(Phase.CLEARING, seen.nowMillis(), credit, state.step(), state.before());
        return new Result(then, Proposal.to(next, "the application has recovered"));
    }

    private Setting toward(Setting current, Setting home) {
        if (back.factor() <= 0 || !current.isNumber() || !home.isNumber()) return home;
        double part = Math.abs(current.number()) * back.factor();
        double distance = home.number() - current.number();
        if (range != null) part = Math.max(part, range.step());
        if (Math.abs(distance) <= part || part == 0) return home;
        return bounded(Setting.of(current.number() + Math.copySign(part, distance)), distance > 0 ? -1 : 1);
    }

    private int reached(double size) {
        int reached = -1;
        for (int i = 0; i < steps.size(); i++) if (size >= steps.get(i).at()) reached = i;
        return reached;
    }

    private static State enter(Phase phase, State state, Observation seen) {
        if (phase == Phase.OK) return State.START;
        return new State(phase, seen.nowMillis(), 0, state.step(), state.before());
    }

    private Proposal propose(Step step, Setting current, String reason) {
        Setting to = step.isRelative()
                ? bounded(Setting.of(current.number() * step.factor()), (int)
                        Math.signum(current.number() * (step.factor() - 1)))
                : bounded(step.set(), 0);
        if (!to.sameAs(current)) return Proposal.to(to, reason);
        return Proposal.none(current, step.isRelative() ? "the value is at its limit" : "the target value is reached");
    }

    /** Returns the valid value next to {@code value} in the direction of {@code sign}; the nearest if that is 0. */
    private Setting bounded(Setting value, int sign) {
        if (range == null || !value.isNumber()) return value;
        double valid = range.clamp(range.round(value.number(), sign));
        return Math.abs(valid - value.number()) < range.step() * 1e-9 ? value : Setting.of(valid);
    }

    /** Returns this controller for a key with bounds. */
    public ThresholdController within(ValueRange bounds) {
        return new ThresholdController(steps, forMillis, back, bounds, conditions, follows);
    }
}
