package dev.attune.signals.series;

import java.util.Arrays;

/**
 * A ring buffer with one value for each recent step; NaN for a step without a value. It starts small and grows up to
 * its capacity as steps are written, so that short-lived series use little memory.
 */
final class FloatRing {
    private static final int GROWTH_MIN = 8;

    private final int capacityMax;
    private float[] values;
    // Invariant: the array holds the steps in (newest - values.length, newest]. Older steps read as NaN.
    private long newest = Long.MIN_VALUE;
    private long oldest = Long.MAX_VALUE;

    FloatRing(int capacityMax) {
        this.capacityMax = capacityMax;
        this.values = new float[2];
        Arrays.fill(values, Float.NaN);
    }

    /** Returns the value of a step; NaN if there is none. */
    float get(long step) {
        if (step > newest || newest - step >= values.length || step < oldest) return Float.NaN;
        return values[index(step)];
    }

    /** Sets the value of a step. Ignores a step that is too old for the ring. */
    void set(long step, float value) {
        if (newest == Long.MIN_VALUE) {
            newest = step;
            oldest = step;
        }
        if (step > newest) moveTo(step);
        if (newest - step >= capacityMax) return;
        if (newest - step >= values.length) grow(newest - step + 1);
        oldest = Math.min(oldest, step);
        values[index(step)] = value;
    }

    /** Adds to the value of a step, which counts as 0 when there is none. */
    void add(long step, float value) {
        float before = get(step);
        set(step, Float.isNaN(before) ? value : before + value);
    }

    private void moveTo(long step) {
        if (step - oldest >= values.length) grow(step - oldest + 1);
        if (step - newest >= values.length) Arrays.fill(values, Float.NaN);
        else for (long between = newest + 1; between <= step; between++) values[index(between)] = Float.NaN;
        newest = step;
        oldest = Math.max(oldest, newest - values.length + 1);
    }

    /** Grows in small steps, because all series of a full store grow at the same time. */
    private void grow(long needed) {
        if (values.length == capacityMax) return;
        resize((int) Math.min(capacityMax, needed + Math.max(GROWTH_MIN, needed / 8)));
    }

    /** Removes the values of earlier steps, and frees their memory. */
    void keepFrom(long step) {
        if (newest == Long.MIN_VALUE || step <= oldest) return;
        oldest = step;
        resize((int) Math.max(1, newest - step + 1));
    }

    private void resize(int length) {
        float[] resized = new float[length];
        Arrays.fill(resized, Float.NaN);
        long from = Math.max(oldest, newest - values.length + 1);
        for (long step = from; step <= newest; step++)
            resized[(int) Math.floorMod(step, (long) resized.length)] = values[index(step)];
        values = resized;
    }

    private int index(long step) {
        return (int) Math.floorMod(step, (long) values.length);
    }

    long bytes() {
        return 64L + (long) Float.BYTES * values.length;
    }
}
