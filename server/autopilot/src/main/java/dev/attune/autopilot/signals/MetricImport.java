package dev.attune.autopilot.signals;

import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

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

    /**
     * Like {@link #follow}, but returns a future that completes when the past of the applications is there, or when Prometheus has failed or been
     * slow. It may complete under a lock, so continue on an executor. The import needs the shared workers, so none of them may wait for it.
     */
    default CompletableFuture<Void> prepare(Collection<SignalScope> scopes, long nowMillis) {
        return CompletableFuture.completedFuture(null);
    }

    /** Returns empty if the application's metrics are not being imported. */
    default Optional<MetricCoverage> readCoverage(SignalScope scope) {
        return Optional.empty();
    }

    /** Returns how much later than they happened the imported metrics show events, because their samples arrive late. */
    default long readDelayMillis(SignalScope scope) {
        return 0;
    }

    /** Returns why imported metrics have been missing at some time since {@code sinceMillis}. */
    default Optional<String> findGap(SignalScope scope, long sinceMillis, long nowMillis) {
        return Optional.empty();
    }
}
