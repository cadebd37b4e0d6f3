package dev.attune.signals.series;

/**
 * The ways to free memory for metrics, in the order of their use. A series is needed if a policy or a guard reads it. Routes go before
 * all other series, and totals last.
 */
public enum Eviction {
    OLD_HISTORY_OF_OTHERS,
    /** Leaves 20 minutes of values, and two of a histogram's bins. */
    BINS_OF_OTHERS,
    /** Of all instances of an application but one. */
    ROUTES,
    DEPARTED_INSTANCES,
    LAST_ROUTES,
    HISTORY_OF_OTHERS,
    OLD_HISTORY_OF_NEEDED,
    COMPARED_ROUTES,
    OTHER_SERIES,
    HISTORY_OF_NEEDED,
    NEEDED_ROUTES,
    NEEDED_SERIES,
    TOTALS;

    /** Returns whether users miss what this eviction removes. The earlier ones are the normal operation of a full store. */
    public boolean losesData() {
        return compareTo(COMPARED_ROUTES) >= 0;
    }
}
