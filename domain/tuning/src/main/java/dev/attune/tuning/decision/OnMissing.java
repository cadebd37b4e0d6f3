package dev.attune.tuning.decision;

import dev.attune.tuning.control.Setting;

/**
 * The behavior of a policy while its metrics are missing.
 *
 * @param fallback the value to fall back to; its text is empty unless the action is {@link Action#FALLBACK}
 * @param afterMillis how long metrics must be missing before the action is taken
 */
public record OnMissing(Action action, Setting fallback, long afterMillis) {
    /** The action on missing metrics. */
    public enum Action {
        /** Keep the current value. */
        HOLD,
        /** Apply a fixed value. */
        FALLBACK,
        /** Apply the last value known to be good. */
        LAST_GOOD,
        /** Return to the declared value in one step, if the tick offers it as {@link Tick#FALLBACK}. */
        DECLARED
    }

    /** Keeps the current value. */
    public static final OnMissing HOLD = new OnMissing(Action.HOLD, Setting.of(""), 0);

    public OnMissing {
        if (action == Action.FALLBACK && fallback.text().isEmpty())
            throw new IllegalArgumentException("fallback: empty (expected: a value)");
        if (afterMillis < 0) throw new IllegalArgumentException("afterMillis: " + afterMillis + " (expected: >= 0)");
    }
}
