package dev.attune.spring.live;

import dev.attune.spring.source.PropertyDiff;

/**
 * One step of applying a release, called on the listener thread. This is internal to the starter; applications
 * implement {@link dev.attune.spring.adapter.ComponentAdapter}.
 */
public interface ReleaseStep {
    /** Checks the new values without modifying the application. An exception rejects the release. */
    default void validate(PropertyDiff diff) {}

    /** Runs the part of {@link #validate} that only binds and validates, because nobody has approved the values. */
    default void validateDryRun(PropertyDiff diff) {}

    /** Returns whether validation would pass a changed value to an expression, which could run any code. */
    default boolean feedsExpression(PropertyDiff diff) {
        return false;
    }

    /** Applies the new values. An exception fails the release, and the attempt is undone. */
    void apply(ReleaseAttempt attempt);

    /** Reports the best effect that {@link #apply} could have, and changes nothing. */
    default void forecast(ReleaseAttempt attempt) {}

    /** Notifies listeners after all steps were applied, and again after such an attempt was undone. */
    default void announce(PropertyDiff diff) {}
}
