package dev.attune.spring.live;

import dev.attune.spring.source.PropertyDiff;
import java.util.Set;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * One step of applying a release, called on the listener thread. This is internal to the starter; applications
 * implement {@link dev.attune.spring.adapter.ComponentAdapter}.
 */
public interface ReleaseStep {
    /** Checks the new values without modifying the application. An exception rejects the release. */
    default void validate(PropertyDiff diff) {}

    /** Runs the part of {@link #validate} that only binds and validates, because nobody has approved the values. */
    default void validateDryRun(PropertyDiff diff) {}

    /** Returns the keys of the expressions to which validation would pass a changed value. An expression could run any code. */
    default Set<ConfigurationPropertyName> findExpressionInputs(PropertyDiff diff) {
        return Set.of();
    }

    /** Applies the new values. An exception fails the release, and the attempt is undone. */
    void apply(ReleaseAttempt attempt);

    /** Reports the effect that {@link #apply} is expected to have, and changes nothing. */
    default void forecast(ReleaseAttempt attempt) {}

    /** Notifies listeners after all steps were applied, and again after such an attempt was undone. */
    default void announce(PropertyDiff diff) {}
}
