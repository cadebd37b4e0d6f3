package dev.attune.autopilot.signals;

import java.util.Collection;
import java.util.Optional;

/** Reads the metrics of applications that send none into the leader's store, for as long as somebody needs them. Thread-safe. */
public interface MetricImport {
    /** Imports nothing. */
    MetricImport NONE = new MetricImport() {};

    /** Returns whether the application's metrics would be imported. */
    default boolean covers(SignalScope scope, long nowMillis) {
        return false;
    }

    /** Imports an application's metrics for the next 30 seconds. Returns false while its past is still being read. Does not block. */
    default boolean follow(SignalScope scope, long nowMillis) {
        return true;
    }

    /** Like {@link #follow}, but waits for the past of the applications, for less than two seconds in all. */
    default void prepare(Collection<SignalScope> scopes, long nowMillis) {}

    /** Returns empty if the application's metrics are not being imported. */
    default Optional<MetricCoverage> readCoverage(SignalScope scope) {
        return Optional.empty();
    }

    /** Returns why imported metrics have been missing at some time since {@code sinceMillis}. */
    default Optional<String> findGap(SignalScope scope, long sinceMillis, long nowMillis) {
        return Optional.empty();
    }
}
