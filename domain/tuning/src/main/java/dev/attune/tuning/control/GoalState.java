package dev.attune.tuning.control;

import dev.attune.model.Bytes;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a goal policy has learned about its key. A tick decodes it, updates it and encodes it again. A move counts only once the key
 * is seen to have changed, so a proposal that is refused or only recommended leaves the state valid. An unknown number is NaN. Not
 * thread-safe.
 */
final class GoalState {
    static final long NEVER = Long.MAX_VALUE;

    /** Throughput below this share of an earlier throughput means that the load has fallen. */
    static final double LOAD_FALLEN = 0.7;

    /** A small pool needs relatively more headroom, so the needed value falls more slowly than the load. */
    static final double LOAD_EXPONENT = 0.75;

    private static final int OBSERVATIONS_MAX = 5;

    /** The size of a measurement in the state of version 7b562636. */
    private static final int LEGACY_POINT_BYTES = 26;

    /** The value of the key, the value from which the policy stepped to it, and the time of the change. */
    double value = Double.NaN;

    double previous = Double.NaN;
    long changedMillis;

    /** The start of the current period in which the goal is missed. */
    long missedSinceMillis = NEVER;

    /** The end of the last such period at the current value; 0 if there was none. */
    long missEndedMillis;

    /** The start of the current period in which the goal is met with room to spare. */
    long calmSinceMillis = NEVER;

    /** The start of the current period of lower load, and the highest load in it. */
    long lowSinceMillis = NEVER;

    double lowPeak;

    /** The highest load that the current value is known to carry. */
    double capacity = Double.NaN;

    /** A value that missed the goal, with the throughput and the time. */
    double failedValue = Double.NaN;

    double failedThroughput = Double.NaN;
    long failedMillis;

    /** The sign of the metric's change when the key rises, if the policy does not state it; 0 while unknown. */
    int sign;

    /** Whether a change of the key has ever had a measurable effect. */
    boolean effective;

    /** The size of the metric's elasticity, and the stated gain from which it was learned. */
    double elasticity = Double.NaN;

    double priorGain = Double.NaN;

    /** 1 if the key was the bottleneck in the last move, and 0 or less if something else was. */
    double workElasticity = 1;

    /** The relative standard deviation of the metric while the key stays the same. */
    double metricNoise = 0.02;

    final ThroughputAverage work = new ThroughputAverage();
    final WorkDurations durations = new WorkDurations();
    final ReliefState relief = new ReliefState();

    /** The measurement of the last tick, and the value that it proposed. */
    @Nullable OperatingPoint last;

    double proposed = Double.NaN;

    /** The measurement before the move that has not been checked yet; null without such a move. */
    @Nullable OperatingPoint baseline;

    /** The measurement before the latest consecutive moves without an effect, and their number. */
    @Nullable OperatingPoint origin;

    int futileMoves;

    /** The value to which a failed move must be undone. */
    double undoTo = Double.NaN;

    /** The nearest lower and higher values that were no better, and the conditions and time at which that was found. */
    double worseBelow = Double.NaN;

    double worseAbove = Double.NaN;

    @Nullable OperatingPoint conditions;

    long conditionsMillis;

    /** The latest measurement at each of the last few values, oldest first. */
    final List<OperatingPoint> observations = new ArrayList<>();

    /** Notes the current value of the key. */
    void observe(GoalObservation seen) {
        if (seen.current() == value) return;
        boolean undone = seen.current() == undoTo;
        boolean own = (seen.current() - value) * (proposed - value) > 0;
        if (undone || !own) {
            baseline = null;
            endFutileMoves();
        } else if (baseline == null) {
            baseline = last;
        }
        if (!undone && !own) {
            forgetLimits();
            relief.endSteps();
        }
        if (relief.unproven != null && (!(undone || own) || seen.current() <= relief.unproven.value()))
            relief.unproven = null;
        previous = undone || !own ? Double.NaN : value;
        changedMillis = Double.isNaN(value) ? 0 : seen.changedMillis();
        value = seen.current();
        undoTo = Double.NaN;
        missEndedMillis = 0;
        calmSinceMillis = NEVER;
        lowSinceMillis = NEVER;
        capacity = value < previous ? capacity * StrictMath.pow(value / previous, 1 / LOAD_EXPONENT) : Double.NaN;
    }

    void addObservation(OperatingPoint point) {
        observations.removeIf(each -> each.value() == point.value());
        observations.add(point);
        if (observations.size() > OBSERVATIONS_MAX) observations.remove(0);
    }

    /** Notes that {@code worse} is no better than the value of {@code better}. */
    void limit(double worse, OperatingPoint better, long nowMillis) {
        if (worse > better.value()) worseAbove = worse;
        else worseBelow = worse;
        conditions = better;
        conditionsMillis = nowMillis;
    }

    /** Forgets which values were no better, because the system has changed. */
    void forgetLimits() {
        worseBelow = Double.NaN;
        worseAbove = Double.NaN;
        conditions = null;
        workElasticity = 1;
    }

    /** Asks for the undo of the steps since {@code start}, and for a pause before the next one. */
    void undoSteps(ValueResult start, long nowMillis) {
        if (undoTo != start.value()) relief.failures++;
        undoTo = start.value();
        relief.useless = value;
        relief.waitAt(start, nowMillis);
        endFutileMoves();
    }

    void endFutileMoves() {
        origin = null;
        futileMoves = 0;
    }

    /** Notes that the goal is missed. */
    void miss(long nowMillis) {
        missedSinceMillis = Math.min(missedSinceMillis, nowMillis);
        calmSinceMillis = NEVER;
        lowSinceMillis = NEVER;
    }

    /** Notes that the goal is met. */
    void meet(long nowMillis) {
        if (missedSinceMillis != NEVER && missedSinceMillis > changedMillis) missEndedMillis = nowMillis;
        missedSinceMillis = NEVER;
    }

    void fail(double at, double throughput, long nowMillis) {
        failedValue = at;
        failedThroughput = throughput;
        failedMillis = nowMillis;
    }

    /** Returns whether {@link #failedValue} would probably still miss the goal. */
    boolean remembersFailure(GoalObservation seen, long forMillis) {
        return !Double.isNaN(failedValue)
                && seen.nowMillis() - failedMillis < forMillis
                && !(seen.throughput() < failedThroughput * LOAD_FALLEN);
    }

    /** Returns the stored form. It starts with the fields of earlier forms, so that one reader serves all. */
    Bytes encode() {
        Encoder out = new Encoder(512);
        for (long time : new long[] {
            changedMillis, missedSinceMillis, conditionsMillis, calmSinceMillis, lowSinceMillis, failedMillis
        }) out.varint(time);
        for (double number : new double[] {value, previous, lowPeak, capacity, failedValue, failedThroughput, 0})
            writeNumber(out, number);
        out.varint(sign + 1L).bool(effective).varint(0).bool(false);

        for (double number : new double[] {
            elasticity, priorGain, workElasticity, metricNoise, proposed, undoTo, worseBelow, worseAbove
        }) writeNumber(out, number);
        out.varint(missEndedMillis).varint(futileMoves).varint(observations.size());
        for (OperatingPoint point : observations) point.write(out);
        writeOptional(out, last);
        writeOptional(out, baseline);
        writeOptional(out, origin);
        writeOptional(out, conditions);
        work.write(out);
        relief.write(out);
        durations.write(out);
        return out.toBytes();
    }

    /** Reads what {@link #encode} or an earlier version wrote. Empty bytes are the initial state. */
    static GoalState decode(Bytes bytes) {
        GoalState state = new GoalState();
        if (bytes.isEmpty()) return state;
        Decoder in = new Decoder(bytes);
        state.changedMillis = in.varint();
        state.missedSinceMillis = in.varint();
        state.conditionsMillis = in.varint();
        state.calmSinceMillis = in.varint();
        state.lowSinceMillis = in.varint();
        state.failedMillis = in.varint();
        state.value = readNumber(in);
        state.previous = readNumber(in);
        state.lowPeak = readNumber(in);
        state.capacity = readNumber(in);
        state.failedValue = readNumber(in);
        state.failedThroughput = readNumber(in);
        readNumber(in);
        state.sign = in.varint(2) - 1;
        state.effective = in.bool();
        boolean hasLegacyPoints = in.count(LEGACY_POINT_BYTES) > 0 || in.bool();
        if (!hasLegacyPoints && in.remaining() > 0) state.readModel(in);
        return state;
    }

    private void readModel(Decoder in) {
        elasticity = readNumber(in);
        priorGain = readNumber(in);
        workElasticity = readNumber(in);
        metricNoise = readNumber(in);
        proposed = readNumber(in);
        undoTo = readNumber(in);
        worseBelow = readNumber(in);
        worseAbove = readNumber(in);
        missEndedMillis = in.varint();
        futileMoves = in.varint(Integer.MAX_VALUE);
        for (int i = in.varint(OBSERVATIONS_MAX); i > 0; i--) observations.add(OperatingPoint.read(in));
        last = readOptional(in);
        baseline = readOptional(in);
        origin = readOptional(in);
        conditions = readOptional(in);
        work.read(in);
        if (in.remaining() > 0) relief.read(in);
        if (in.remaining() > 0) durations.read(in);
    }

    private static void writeOptional(Encoder out, @Nullable OperatingPoint point) {
        out.bool(point != null);
        if (point != null) point.write(out);
    }

    private static @Nullable OperatingPoint readOptional(Decoder in) {
        return in.bool() ? OperatingPoint.read(in) : null;
    }

    static void writeNumber(Encoder out, double number) {
        out.fixed64(Double.doubleToLongBits(number));
    }

    static double readNumber(Decoder in) {
        return Double.longBitsToDouble(in.fixed64());
    }
}
