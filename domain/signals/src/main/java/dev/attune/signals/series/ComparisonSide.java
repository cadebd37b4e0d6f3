package dev.attune.signals.series;

/** The group to which an instance belongs in a canary comparison. */
public enum ComparisonSide {
    /** Has the new value. */
    CANARY,
    /** Was selected together with the canaries, and keeps the old value. */
    BASELINE,
    /** Is not compared. */
    OTHER;

    /** Returns the value of the {@code cohort} label in selectors. */
    public String label() {
        return switch (this) {
            case CANARY -> "canary";
            case BASELINE -> "baseline";
            case OTHER -> "other";
        };
    }
}
