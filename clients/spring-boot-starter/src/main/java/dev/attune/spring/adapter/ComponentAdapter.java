package dev.attune.spring.adapter;

import dev.attune.model.signal.Measurement;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Applies changed properties to a running component, such as a connection pool. The starter uses every bean of this
 * type, in {@code @Order}, unless {@code attune.adapters.<name>.enabled} is false.
 *
 * <p>{@link #validate} and {@link #apply} are called only if the adapter {@link #observes} a changed key. They run on
 * the SDK's listener thread, one release at a time. The other methods can be called from any thread.
 */
public interface ComponentAdapter {
    /** Returns the name in {@code attune.adapters.<name>.enabled} and in key statuses, for example {@code hikari}. */
    String name();

    /** Returns whether {@link #apply} makes the running component use a new value of this key. */
    boolean handles(ConfigurationPropertyName key);

    /** Returns whether a change of this key calls the adapter. Override it to be called for keys that may not become live too. */
    default boolean observes(ConfigurationPropertyName key) {
        return handles(key);
    }

    /**
     * Checks the new values. An exception rejects the release, and its message is the reason. This method must have no
     * side effects, because another instance can still reject the release.
     */
    default void validate(PropertyChange change) {}

    /**
     * Returns whether {@link #validate} is also called for dry runs. Nobody has approved their values, so return true only if it opens no
     * connection and runs no command while {@link PropertyChange#isDryRun} is true. Otherwise a dry run reports its keys as not checked.
     */
    default boolean validatesDryRuns() {
        return false;
    }

    /**
     * Calls {@link PropertyChange#requireRestart} for the handled keys that {@link #apply} will not make live. It runs before
     * {@code apply} and in dry runs, so it must have no side effects.
     */
    default void forecast(PropertyChange change) {}

    /**
     * Applies the new values to the component. Properties beans, {@code @Value} members and refresh-scoped beans are
     * already up to date. An exception fails the release: the starter runs the undo log, and a rollout rolls back.
     *
     * <p>The rollback of a rollout that this instance has applied is another call with the old values, without
     * {@link #validate}. A key that was removed has no value, and the component should return to its default.
     *
     * @param undo receives the inverse of each modification, before the modification is made
     */
    void apply(PropertyChange change, UndoLog undo);

    /** Returns the values that the component really uses, by key, for the actuator endpoint. Must omit secrets. */
    default Map<String, String> currentValues() {
        return Map.of();
    }

    /** Reports the component's metrics, which rollout guards and tuning policies can use. Must not block. */
    default void collectMetrics(Consumer<Measurement> metrics) {}
}
