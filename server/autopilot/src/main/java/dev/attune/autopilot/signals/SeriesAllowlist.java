package dev.attune.autopilot.signals;

import dev.attune.health.guards.GuardMetrics;
import dev.attune.health.work.Conventions;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalStore.Plausible;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The selectors of the series that are recorded for an application, by owner. Those of policies and guards last until
 * they are removed, and those of user queries for an hour. The store's series limit still applies. Not thread-safe.
 */
final class SeriesAllowlist {
    /** The series that are always recorded, apart from requests, under their most common names. */
    private static final List<Selector> USUAL = List.of(
            Selector.of("log_lines_total"),
            Selector.of("log_template_total"),
            Selector.of("log_new_error_templates"),
            Selector.parse("jvm_memory_used_bytes{area=\"heap\"}"),
            Selector.parse("jvm_memory_max_bytes{area=\"heap\"}"),
            Selector.of("process_cpu_usage"),
            // The presets read these, and a backtest needs their history before the policy exists.
            Selector.of("hikaricp_connections_acquire_seconds"),
            Selector.of("hikaricp_connections_usage_seconds"),
            Selector.of("hikaricp_connections_active"),
            Selector.of("adapter_hikari_max"),
            Selector.of("adapter_tomcat_max"),
            Selector.of("adapter_jetty_max"),
            Selector.of("adapter_executor_core"),
            Selector.of("adapter_tomcat_waiting"),
            Selector.of("adapter_tomcat_active"),
            Selector.of("adapter_tomcat_requests_total"),
            Selector.of("adapter_jetty_waiting"),
            Selector.of("adapter_jetty_active"),
            Selector.of("adapter_executor_waiting"),
            Selector.of("adapter_executor_active"),
            Selector.of("adapter_executor_completed_total"),
            Selector.of("adapter_executor_queue_capacity"),
            Selector.of("adapter_jetty_queue_capacity"),
            Selector.of("adapter_caffeine_hits_total"),
            Selector.of("adapter_caffeine_misses_total"),
            Selector.of("adapter_caffeine_evictions_total"),
            Selector.of("adapter_caffeine_size"),
            Selector.of("adapter_caffeine_max"),
            Selector.of("up"));

    private static final List<Selector> REQUESTS = Conventions.listShapes(null).stream()
            .flatMap(each -> each.metric().selectors().stream())
            .toList();

    /** The totals of requests answer these, also with their shortest history. */
    private static final Set<Selector> OF_DEFAULT_GUARDS = Set.copyOf(GuardMetrics.listHttpSelectors());

    /** Starts the owner names of users' queries. */
    static final String QUERY_PREFIX = "tile/";

    private static final int OWNERS_MAX = 1_000;

    private final Map<String, Interest> byOwner = new LinkedHashMap<>();

    private record Interest(List<Selector> selectors, List<Plausible> plausible, long untilMillis) {}

    /** Replaces the selectors of an owner. Empty lists remove the owner. */
    void set(String owner, List<Selector> selectors, List<Plausible> plausible, long untilMillis) {
        if (selectors.isEmpty() && plausible.isEmpty()) byOwner.remove(owner);
        // Queries must not keep a policy or a guard from getting its metrics.
        else if (!owner.startsWith(QUERY_PREFIX) || byOwner.size() < OWNERS_MAX || byOwner.containsKey(owner))
            byOwner.put(owner, new Interest(List.copyOf(selectors), List.copyOf(plausible), untilMillis));
    }

    /** Removes the expired owners, and returns whether there were any. */
    boolean expire(long nowMillis) {
        return byOwner.values().removeIf(each -> each.untilMillis < nowMillis);
    }

    List<Selector> selectors() {
        Set<Selector> all = new LinkedHashSet<>(USUAL);
        all.addAll(REQUESTS);
        for (Interest each : byOwner.values()) all.addAll(each.selectors);
        return List.copyOf(all);
    }

    /** Returns the selectors of policies and guards. */
    List<Selector> needed() {
        return byOwner.entrySet().stream()
                .filter(each -> !each.getKey().startsWith(QUERY_PREFIX))
                .flatMap(each -> each.getValue().selectors.stream())
                .distinct()
                .filter(each -> !OF_DEFAULT_GUARDS.contains(each))
                .toList();
    }

    List<Plausible> plausible() {
        List<Plausible> all = new ArrayList<>();
        for (Interest each : byOwner.values()) all.addAll(each.plausible);
        return all;
    }

    boolean isEmpty() {
        return byOwner.isEmpty();
    }
}
