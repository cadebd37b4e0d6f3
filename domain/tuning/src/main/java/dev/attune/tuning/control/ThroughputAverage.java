package dev.attune.tuning.control;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;

/**
 * The throughput at the current value of the key. With few requests, one window is too noisy to evaluate a move: a dip
 * looks like a change of the system, and the return to normal like the success of the next step. Then several ticks are
 * averaged. Not thread-safe.
 */
final class ThroughputAverage {
    private static final double NOISY = 0.05;
    private static final int TICKS_MAX = 8;

    /** A change by this factor is no noise, and starts a new average. */
    static final double SHIFT = 2.5;

    /** The relative standard deviation of one measurement while the key stays the same. */
    private double noise = 0.02;

    private double latest = Double.NaN;
    private double mean = Double.NaN;
    private int ticks;
    private long sinceMillis;

    /** Notes a measurement whose window contains a change of the key. */
    void skip() {
        latest = Double.NaN;
        ticks = 0;
    }

    /**
     * Adds a measurement, and returns the throughput to decide by.
     *
     * @param overloaded whether the goal was missed during the whole window; otherwise the throughput just follows the load
     */
    double add(double throughput, boolean overloaded, long nowMillis) {
        noise = GoalModel.updateNoise(noise, StrictMath.log(throughput / latest));
        latest = throughput;
        if (!overloaded || !isNoisy()) {
            ticks = 0;
            return throughput;
        }
        if (ticks == 0 || !(throughput <= mean * SHIFT && mean <= throughput * SHIFT)) {
            ticks = 0;
            mean = throughput;
            sinceMillis = nowMillis;
        }
        ticks = Math.min(TICKS_MAX, ticks + 1);
        mean += (throughput - mean) / ticks;
        return mean;
    }

    double noise() {
        return noise;
    }

    boolean isNoisy() {
        return noise > NOISY;
    }

    /** Returns whether an average is needed and was started less than this long ago. */
    boolean isYoungerThan(long millis, long nowMillis) {
        return ticks > 0 && nowMillis - sinceMillis < millis;
    }

    void write(Encoder out) {
        for (double number : new double[] {noise, latest, mean}) GoalState.writeNumber(out, number);
        out.varint(ticks).varint(sinceMillis);
    }

    void read(Decoder in) {
        noise = GoalState.readNumber(in);
        latest = GoalState.readNumber(in);
        mean = GoalState.readNumber(in);
        ticks = in.varint(TICKS_MAX);
        sinceMillis = in.varint();
    }
}
