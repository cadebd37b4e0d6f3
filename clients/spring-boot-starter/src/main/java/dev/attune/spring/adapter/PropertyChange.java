package dev.attune.spring.adapter;

import java.util.Set;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The properties that a release changes for this application. Valid only on the calling thread, during the call to
 * the adapter.
 */
public interface PropertyChange {
    /**
     * Returns the keys whose effective value changes. This includes removed keys and keys that refer to a changed key
     * through a placeholder. It excludes keys that another property source overrides.
     */
    Set<ConfigurationPropertyName> changedKeys();

    /** Returns whether a key at or below {@code prefix} changes. */
    boolean hasChanged(String prefix);

    /** Returns whether this is a dry run, whose values nobody has approved. See {@link ComponentAdapter#validatesDryRuns}. */
    default boolean isDryRun() {
        return false;
    }

    /** Throws if this is a dry run that was cancelled. Call it between the steps of a slow check; the {@link #binder} does so itself. */
    default void stopIfCancelled() {}

    /** Returns a binder for the new values of all property sources. */
    Binder binder();

    /**
     * Resolves the {@code ${…}} placeholders in {@code text} with the new values.
     *
     * @throws IllegalArgumentException if a placeholder has no value and no default
     */
    String resolvePlaceholders(String text);

    /** Reports that the changed keys at or below {@code prefix} need a restart, although the adapter handles them. */
    void requireRestart(String prefix, String reason);

    /** Reports that the adapter cannot tell whether the component uses the changed keys at or below {@code prefix}. */
    default void reportUnknown(String prefix, String reason) {}

    /** Reports that the component ignores the changed keys at or below {@code prefix}. The hint may be empty. */
    default void reportUnread(String prefix, String hint) {}

    /** Reports that a dry run skips a check of the changed keys at or below {@code prefix}. Call it in {@link ComponentAdapter#forecast}. */
    default void reportUnchecked(String prefix, String reason) {}

    /** Adds a note to the status of the changed keys at or below {@code prefix}. It changes no effect, and is no warning. */
    default void addNote(String prefix, String note) {}
}
