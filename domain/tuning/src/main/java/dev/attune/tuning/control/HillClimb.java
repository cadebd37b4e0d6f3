package dev.attune.tuning.control;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Improves a reward by hill climbing, without a model. A candidate value runs on a trial group while all other
 * instances keep the incumbent value. The candidate wins only if it is better by more than the noise. Keys are tried in
 * turn. Below, D is the relative gain, se its standard error, and h the step as a share of the range.
 *
 * <pre>
 * candidate = incumbent + direction * h           h starts at 15%
 * won   (D > se and D > minGain):  incumbent = candidate, h = min(1.3 h, 30%), or min(2 h, 30%) if D > 25%
 * lost:                            reverse the direction, h = max(0.6 h, 3%)
 * hurt  (a guard failed):          reverse the direction, h = max(0.5 h, 3%); the caller blocks the value
 * incumbent's reward is more than 15% and 3 se from its estimate:  every h is at least 15% again
 * every h is 3% and has lost four times in a row:  converged, until the reward is off by more than 10% three
 *                                                  times in a row, or for a day
 * </pre>
 *
 * @param ranges the ranges of the keys, one to three
 * @param minGain the smallest relative gain that justifies a change
 * @param regretPerDay the share of a day's reward that trials may cost; trials pause when it is used up
 */
public record HillClimb(List<ValueRange> ranges, double minGain, double regretPerDay) {
    /** The default of {@code minGain}: 1%. */
    public static final double MIN_GAIN = 0.01;

    private static final int KEYS_MAX = 3;
    private static final double STEP_START = 0.15;
    private static final double STEP_MIN = 0.03;
    private static final double STEP_MAX = 0.3;
    private static final double GROWTH = 1.3;
    /** A gain above this means that the optimum is far away, so the step grows faster. */
    private static final double FAR = 0.25;

    private static final double GROWTH_FAR = 2;
    private static final int LOSSES = 4;
    private static final double SHIFT = 0.1;
    private static final int SHIFTS = 3;
    /** If the incumbent's reward changes by this share, and by this many standard errors, the system has changed. */
    private static final double JUMP = 0.15;

    private static final double JUMP_ERRORS = 3;
    /** The weight of a new measurement in the moving average of the reward. */
    private static final double REWARD_WEIGHT = 0.3;

    private static final long DAY_MILLIS = 24L * 3_600_000;

    public HillClimb {
        ranges = List.copyOf(ranges);
        if (ranges.isEmpty() || ranges.size() > KEYS_MAX)
            throw new IllegalArgumentException("keys: " + ranges.size() + " (expected: 1..3)");
        if (!(minGain >= 0)) throw new IllegalArgumentException("minGain: " + minGain + " (expected: >= 0)");
        if (!(regretPerDay > 0))
            throw new IllegalArgumentException("regretPerDay: " + regretPerDay + " (expected: > 0)");
    }

    /**
     * The search state of one key.
     *
     * @param place the incumbent's position in the range, 0..1
     * @param step the step size of the next trial
     * @param direction the direction of the next trial, 1 or -1
     * @param losses the number of consecutive losses with the smallest step
     */
    public record Axis(double place, double step, int direction, int losses) {
        boolean settled() {
            return step <= STEP_MIN && losses >= LOSSES;
        }
    }

    /**
     * The state of a search.
     *
     * @param turn the index of the key that is tried next
     * @param restedMillis when the search converged; {@link Long#MAX_VALUE} if it has not
     * @param reward the estimate of the incumbent's reward; 0 until the first trial has ended
     * @param shifts how many consecutive rewards since convergence differed from that estimate
     * @param regret the share of a day's reward that trials have cost since {@code dayMillis}
     * @param dayMillis when the current day of the regret budget began
     */
    public record State(
            List<Axis> axes, int turn, long restedMillis, double reward, int shifts, double regret, long dayMillis) {
        public State {
            axes = List.copyOf(axes);
        }

        public boolean converged() {
            return restedMillis != Long.MAX_VALUE;
        }

        /** Appends the canonical form. */
        public void write(Encoder out) {
            out.varint(axes.size());
            for (Axis axis : axes) {
                out.fixed64(Double.doubleToRawLongBits(axis.place())).fixed64(Double.doubleToRawLongBits(axis.step()));
                out.bool(axis.direction() > 0).varint(axis.losses());
            }
            out.varint(turn)
                    .varint(restedMillis)
                    .fixed64(Double.doubleToRawLongBits(reward))
                    .varint(shifts);
            out.fixed64(Double.doubleToRawLongBits(regret)).varint(dayMillis);
        }

        /** Reads what {@link #write} wrote. */
        public static State read(Decoder in) {
            List<Axis> axes = new ArrayList<>();
            for (int i = in.count(18); i > 0; i--)
                axes.add(new Axis(
                        Double.longBitsToDouble(in.fixed64()),
                        Double.longBitsToDouble(in.fixed64()),
                        in.bool() ? 1 : -1,
                        in.varint(Integer.MAX_VALUE)));
            return new State(
                    axes,
                    in.varint(KEYS_MAX),
                    in.varint(),
                    Double.longBitsToDouble(in.fixed64()),
                    in.varint(Integer.MAX_VALUE),
                    Double.longBitsToDouble(in.fixed64()),
                    in.varint());
        }
    }

    /** Starts a search from the current values. */
    public State start(double[] current, long nowMillis) {
        List<Axis> axes = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++)
            axes.add(new Axis(ranges.get(i).normalised(ranges.get(i).clamp(current[i])), STEP_START, 1, 0));
        return new State(axes, 0, Long.MAX_VALUE, 0, 0, 0, nowMillis);
    }

    /**
     * Returns the state unchanged if the current values are the incumbent's, or else a new search from those values.
     */
    public State follow(State state, double[] current, long nowMillis) {
        double[] incumbent = incumbent(state);
        boolean same = incumbent.length == current.length && state.axes().size() == current.length;
        for (int i = 0; same && i < current.length; i++) same = incumbent[i] == whole(i, current[i]);
        if (same) return state;
        State fresh = start(current, nowMillis);
        return new State(fresh.axes(), 0, Long.MAX_VALUE, 0, 0, state.regret(), state.dayMillis());
    }

    /** Returns the incumbent's values. */
    public double[] incumbent(State state) {
        return values(state, -1, 0);
    }

    /** Returns the values to try next; an empty array if the search has converged or the regret budget is used up. */
    public double[] candidate(State state, long nowMillis) {
        if (state.converged()) return new double[0];
        if (state.regret() >= regretPerDay && nowMillis - state.dayMillis() < DAY_MILLIS) return new double[0];
        return nextValues(state);
    }

    /** Returns the values of the next trial, whether or not a trial is allowed. */
    public double[] nextValues(State state) {
        return values(state, state.turn(), aim(state.turn(), state.axes().get(state.turn())));
    }

    /**
     * Adjusts the search until its next trial is allowed: with a smaller step, the other direction or another key. The
     * search converges if no nearby value is allowed.
     *
     * @param allowed tests whether the next trial of a state may run
     * @param reward the incumbent's current reward
     */
    public State findAllowedTrial(State state, Predicate<State> allowed, double reward, long nowMillis) {
        State now = state;
        // Terminates, because each iteration halves a step or counts a loss.
        while (!now.converged() && !allowed.test(now)) {
            Axis axis = now.axes().get(now.turn());
            now = axis.step() > STEP_MIN
                    ? moved(
                            now,
                            new Axis(axis.place(), Math.max(0.5 * axis.step(), STEP_MIN), axis.direction(), 0),
                            now.turn())
                    : advance(
                            now,
                            new Axis(axis.place(), axis.step(), -towards(axis), axis.losses() + 1),
                            reward,
                            nowMillis);
        }
        return now;
    }

    /** Returns the keys' positions (0..1) in the next trial of key {@code turn}; the incumbent's if that is -1. */
    public List<Double> places(State state, int turn) {
        List<Double> places = new ArrayList<>();
        for (int i = 0; i < state.axes().size(); i++) {
            Axis axis = state.axes().get(i);
            places.add(i == turn ? aim(i, axis) : axis.place());
        }
        return places;
    }

    private static State moved(State state, Axis next, int turn) {
        List<Axis> axes = new ArrayList<>(state.axes());
        axes.set(state.turn(), next);
        return new State(
                axes, turn, state.restedMillis(), state.reward(), state.shifts(), state.regret(), state.dayMillis());
    }

    /** Advances to the next key that has not settled. The search converges when all have settled. */
    private static State advance(State state, Axis next, double reward, long nowMillis) {
        State now = moved(state, next, state.turn());
        boolean settled = now.axes().stream().allMatch(Axis::settled);
        int turn = state.turn();
        for (int i = 0; i < now.axes().size(); i++) {
            turn = (turn + 1) % now.axes().size();
            if (!now.axes().get(turn).settled()) break;
        }
        return new State(
                now.axes(), turn, settled ? nowMillis : Long.MAX_VALUE, reward, 0, now.regret(), now.dayMillis());
    }

    /**
     * The result of a trial.
     *
     * @param difference the candidate's relative gain over the incumbent
     * @param standardError the standard error of {@code difference}
     * @param broken whether a guard failed
     * @param weight the share of a day's reward that was at risk: the share of instances times the share of the day
     */
    public record Trial(double difference, double standardError, boolean broken, double weight) {
        boolean won(double minGain) {
            return !broken && difference > standardError && difference > minGain;
        }
    }

    /**
     * Returns the state after a trial of {@link #candidate}.
     *
     * @param reward the incumbent's reward during the trial; NaN if it was not measured
     */
    public State after(State state, Trial trial, double reward, long nowMillis) {
        Axis axis = state.axes().get(state.turn());
        boolean won = trial.won(minGain);
        Axis next;
        if (won) {
            double growth = trial.difference() > FAR ? GROWTH_FAR : GROWTH;
            next = new Axis(aim(state.turn(), axis), Math.min(growth * axis.step(), STEP_MAX), towards(axis), 0);
        } else {
            double step = Math.max((trial.broken() ? 0.5 : 0.6) * axis.step(), STEP_MIN);
            next = new Axis(axis.place(), step, -towards(axis), axis.step() <= STEP_MIN ? axis.losses() + 1 : 0);
        }
        boolean newDay = nowMillis - state.dayMillis() >= DAY_MILLIS;
        double regret = (newDay ? 0 : state.regret()) + trial.weight() * Math.max(0, -trial.difference());
        long day = newDay ? nowMillis : state.dayMillis();
        State counted = new State(
                state.axes(), state.turn(), state.restedMillis(), state.reward(), state.shifts(), regret, day);
        boolean jumped = hasJumped(state, trial, reward);
        double known = estimateReward(state, reward, jumped);
        // The winner is the new incumbent.
        if (won) known += trial.difference() * Math.abs(known);
        // A key that has settled waits for the others.
        return jumped
                ? widened(advance(counted, widened(next), known, nowMillis))
                : advance(counted, next, known, nowMillis);
    }

    private static boolean hasJumped(State state, Trial trial, double reward) {
        if (state.reward() == 0 || Double.isNaN(reward)) return false;
        double error = Double.isFinite(trial.standardError()) ? trial.standardError() : 0;
        double noise = Math.max(JUMP, JUMP_ERRORS * error);
        return Math.abs(reward - state.reward()) > noise * Math.abs(state.reward());
    }

    private static double estimateReward(State state, double reward, boolean jumped) {
        if (Double.isNaN(reward)) return state.reward();
        boolean reset = jumped || state.reward() == 0;
        return reset ? reward : state.reward() + REWARD_WEIGHT * (reward - state.reward());
    }

    /** Raises every step to at least its initial size, because the optimum has probably moved. */
    private static State widened(State state) {
        List<Axis> axes = state.axes().stream().map(HillClimb::widened).toList();
        return new State(
                axes, state.turn(), Long.MAX_VALUE, state.reward(), state.shifts(), state.regret(), state.dayMillis());
    }

    private static Axis widened(Axis axis) {
        return new Axis(axis.place(), Math.max(axis.step(), STEP_START), axis.direction(), 0);
    }

    /**
     * Checks the reward of a converged search, and resumes the search if the reward has shifted or a day has passed.
     */
    public State resumeIfShifted(State state, double reward, long nowMillis) {
        if (!state.converged()) return state;
        boolean shifted = Math.abs(reward - state.reward()) > SHIFT * Math.abs(state.reward());
        int shifts = shifted ? state.shifts() + 1 : 0;
        boolean wakes = shifts >= SHIFTS || nowMillis - state.restedMillis() >= DAY_MILLIS;
        if (!wakes)
            return new State(
                    state.axes(),
                    state.turn(),
                    state.restedMillis(),
                    state.reward(),
                    shifts,
                    state.regret(),
                    state.dayMillis());
        List<Axis> axes = new ArrayList<>();
        for (Axis axis : state.axes()) axes.add(new Axis(axis.place(), STEP_START, axis.direction(), 0));
        return new State(axes, 0, Long.MAX_VALUE, 0, 0, state.regret(), state.dayMillis());
    }

    /** Returns the direction of the next trial, which is reversed at the end of the range. */
    private static int towards(Axis axis) {
        double place = axis.place() + axis.direction() * axis.step();
        return place > 1 + 1e-9 && axis.place() > 1 - STEP_MIN || place < -1e-9 && axis.place() < STEP_MIN
                ? -axis.direction()
                : axis.direction();
    }

    /** Returns the position of the next trial. It is a valid value of the key, at least one key step away. */
    private double aim(int key, Axis axis) {
        ValueRange range = ranges.get(key);
        int towards = towards(axis);
        double from = whole(key, range.at(axis.place()));
        double to = whole(key, range.at(axis.place() + towards * axis.step()));
        return range.normalised(to == from ? range.clamp(from + towards * range.step()) : to);
    }

    private double whole(int key, double value) {
        ValueRange range = ranges.get(key);
        return range.clamp(range.round(value, 0));
    }

    private double[] values(State state, int moved, double place) {
        double[] values = new double[ranges.size()];
        for (int i = 0; i < values.length; i++)
            values[i] = whole(
                    i, ranges.get(i).at(i == moved ? place : state.axes().get(i).place()));
        return values;
    }
}
