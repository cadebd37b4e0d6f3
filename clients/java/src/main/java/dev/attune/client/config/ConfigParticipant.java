package dev.attune.client.config;

import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.KeyStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A hook for applications that must act to switch to new values, for example by opening a connection. In an atomic
 * rollout, {@link #prepare} is called on every instance first, and the change is applied only if all instances agree.
 * Any other update is prepared and applied immediately.
 *
 * <p>Called on the listener thread, which waits for the call. Applications without participants also take part in
 * rollouts.
 */
public interface ConfigParticipant {
    /**
     * Checks whether the application can use the change. Must not apply it, because the rollout may still be aborted.
     *
     * @return the reason for rejecting the change, or empty to agree. An exception counts as a rejection
     */
    default Optional<String> prepare(ConfigChange change) {
        return Optional.empty();
    }

    /**
     * Returns why {@link #prepare} cannot check changes at the moment, such as "it is paused". The instance then abstains
     * instead of agreeing. Empty by default.
     */
    default Optional<String> findAbstention() {
        return Optional.empty();
    }

    /**
     * Returns a validator for a dry run of this change, or empty to abstain, which is the default. Nobody has approved the content of a
     * dry run, so the validator must have no side effects: it opens no connection, runs no command and keeps nothing. The same holds for
     * {@link #findUncheckableKeys} and {@link #forecast}, the only other methods that a dry run calls.
     */
    default Optional<ConfigGuard> findDryRunGuard(ConfigChange change) {
        return Optional.empty();
    }

    /**
     * Returns the changed keys that a dry run cannot check safely, each with the reason. The dry run continues with their
     * {@linkplain ConfigSnapshot#keptKeys earlier values}, and calls this method again. The SDK does the same for new placeholders.
     */
    default Map<String, String> findUncheckableKeys(ConfigChange change) {
        return Map.of();
    }

    /**
     * Returns what {@link #keyStatuses} would report after this change. Called after the validator of {@link #findDryRunGuard} has
     * accepted it. The SDK infers the status of the other keys.
     */
    default List<ChangeForecast.Entry> forecast(ConfigChange change) {
        return List.of();
    }

    /**
     * Applies the change. Reads already return the new values. An exception is reported as a failure; in an atomic
     * rollout it rolls every instance back to the previous release.
     */
    default void apply(ConfigChange change) {}

    /** Discards a prepared change whose rollout was aborted. */
    default void abort(ConfigChange change) {}

    /**
     * Handles a rollback: the values from before the rollout are active again. Calls {@link #apply} by default.
     *
     * @param change from the rolled-back values to the previous values
     */
    default void revert(ConfigChange change) {
        apply(change);
    }

    /**
     * Returns the status of the keys that {@code change} touched, which the SDK sends to the server. Called right after
     * {@link #apply} or {@link #revert}, even if that method threw.
     *
     * <p>The SDK handles {@link KeyStatus.Effect#FAILED} like an exception from {@link #apply}. A key keeps the status
     * {@link KeyStatus.Effect#RESTART_REQUIRED} through later releases, until the key has its old value again. If no
     * participant returns a status for a changed key, the SDK infers the status. You can also return a status for an
     * unchanged key, to replace its earlier status.
     */
    default List<KeyStatus> keyStatuses(ConfigChange change) {
        return List.of();
    }

    /**
     * Returns whether the application runs without published values that it has failed to apply earlier. The offline cache then stays
     * at the state from before the failure. Called after {@link #apply} or {@link #revert}.
     */
    default boolean omitsFailedValues() {
        return false;
    }
}
