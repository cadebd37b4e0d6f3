package dev.attune.signals.series;

import java.util.Map;
import java.util.TreeMap;

/** Tracks since when each instance has reported without interruption. Not thread-safe. */
final class ReportingPeriods {
    /** Senders commonly report once a minute or more often. */
    private static final int GAP_STEPS_MAX = 9;

    private final Map<String, Period> periods = new TreeMap<>();
    private final int instancesMax;

    private record Period(long first, long last, long longestGap) {}

    ReportingPeriods(int instancesMax) {
        this.instancesMax = instancesMax;
    }

    /** Records that a sample of the instance arrived in a step. */
    void record(String instance, long step) {
        Period period = periods.get(instance);
        if (period == null && periods.size() >= instancesMax) return;
        if (period == null || step - period.last > GAP_STEPS_MAX) periods.put(instance, new Period(step, step, 1));
        else if (step > period.last)
            periods.put(instance, new Period(period.first, step, Math.max(period.longestGap, step - period.last)));
    }

    /** Ends the period of an instance that has disconnected, or some of whose series are no longer recorded. */
    void interrupt(String instance) {
        periods.remove(instance);
    }

    /** Removes the instances that have stopped reporting. */
    void expire(long step) {
        periods.values().removeIf(period -> step - period.last > GAP_STEPS_MAX);
    }

    /** Returns whether the instance reported during all steps from {@code first} to {@code last}. */
    boolean covers(String instance, long first, long last) {
        Period period = periods.get(instance);
        return period != null && period.first <= first && period.last + period.longestGap > last;
    }
}
