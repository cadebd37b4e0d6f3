package dev.attune.services.instances.traffic;

import dev.attune.config.instance.InstanceScope;
import dev.attune.health.work.TrafficLog;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The recent traffic of the applications, as the leader has it. Thread-safe. A call can wait for a query of the application's metrics. */
public interface TrafficSource {
    Steps steps();

    /** Returns since when this node has led without interruption, in epoch milliseconds; {@link Long#MAX_VALUE} if it does not lead. */
    long sinceMillis();

    /** Returns the applications that have reported metrics or log lines recently. */
    List<InstanceScope> listReporting(long nowMillis);

    /** Returns the applications that have connected instances. */
    List<InstanceScope> listConnected();

    /** Returns how many instances of an application get a write or an undo only when they refresh. */
    default long countRefreshing(InstanceScope application) {
        return 0;
    }

    /** Returns whether an application sends nothing, so that its traffic would be read from Prometheus. */
    default boolean isImported(InstanceScope application, long nowMillis) {
        return false;
    }

    /** Keeps the traffic of such an application current for the next 30 seconds. Returns false while its past is still being read. */
    default boolean follow(InstanceScope application, long nowMillis) {
        return true;
    }

    /** Returns how much later than they happened the traffic of such an application shows events. */
    default long readDelayMillis(InstanceScope application) {
        return 0;
    }

    /** Returns why the traffic of such an application has been missing at some time since {@code sinceMillis}. */
    default Optional<String> findGap(InstanceScope application, long sinceMillis, long nowMillis) {
        return Optional.empty();
    }

    /** Returns the newest result of a query for an application, and has it polled in the next steps. */
    default Reading poll(InstanceScope application, ExternalQuery query, long nowMillis) {
        return new Reading(Double.NaN, 0, 0, "nobody judges rollouts here");
    }

    /** Runs a function on an application's log, which is empty if it has reported nothing. The function must not block, or retain the log. */
    <T> T read(InstanceScope application, long nowMillis, Function<TrafficLog, T> reader);

    /** Returns the description of the application's first deployment at or after a time. */
    Optional<String> findDeployment(InstanceScope application, long sinceMillis);
}
