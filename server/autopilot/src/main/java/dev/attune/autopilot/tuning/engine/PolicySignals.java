package dev.attune.autopilot.tuning.engine;

import dev.attune.health.work.TrafficLog;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The metrics that policies read. Called on the leader, from any thread. A query blocks until it has its result. If it
 * fails, the tick is skipped and a later iteration tries again.
 */
public interface PolicySignals {
    /** Records the series of these selectors for an application, replacing its policies' earlier selectors. */
    void want(String environment, String application, List<Selector> selectors);

    /**
     * Returns since when this node has collected metrics without interruption, in epoch milliseconds;
     * {@link Long#MAX_VALUE} if it collects none. Earlier data is incomplete.
     */
    long sinceMillis();

    /** Runs a query on an application's metrics. It must be fast, because it locks them. */
    <T> T ask(String environment, String application, Question<T> question);

    /** Reads an application's work, which is locked meanwhile. The reader must not retain the log. */
    <T> Optional<T> readTraffic(String environment, String application, Function<TrafficLog, Optional<T>> reader);

    /** A query on an application's metrics. */
    @FunctionalInterface
    interface Question<T> {
        /**
         * Computes the result.
         *
         * @param store valid until this method returns
         * @param fleet the connected instances
         */
        T answer(SignalStore store, ConnectedInstances fleet);
    }
}
