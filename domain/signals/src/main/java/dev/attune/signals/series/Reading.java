package dev.attune.signals.series;

/**
 * The result of a metric query: a value, or the reason why there is none. Missing data is never reported as 0.
 *
 * @param value NaN if missing
 * @param coverage the observed share of the window, 0..1
 * @param instances the number of instances that contributed
 * @param missing why there is no value; empty if there is one
 */
public record Reading(double value, double coverage, int instances, String missing) {
    public Reading {
        if (missing.isEmpty() && !Double.isFinite(value))
            throw new IllegalArgumentException("value: " + value + " (expected: finite, or why it is missing)");
    }

    static Reading of(double value, double coverage, int instances) {
        if (!Double.isFinite(value)) return missing("no data", coverage, instances);
        return new Reading(value, coverage, instances, "");
    }

    static Reading missing(String why, double coverage, int instances) {
        return new Reading(Double.NaN, coverage, instances, why);
    }

    public boolean isMissing() {
        return !missing.isEmpty();
    }
}
