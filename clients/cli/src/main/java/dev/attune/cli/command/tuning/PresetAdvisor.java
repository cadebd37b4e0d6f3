package dev.attune.cli.command.tuning;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Chooses presets for an application from its live metrics. */
final class PresetAdvisor {
    private static final String WINDOW = ", 20s)";
    private static final double BUSY_SHARE = 0.8;
    private static final int GROWTH = 4;
    private static final int CONNECTIONS_HIGH_MIN = 20;

    private final ToDoubleFunction<String> metrics;
    private final Map<String, String> keys;
    private final List<String> observations = new ArrayList<>();
    private final List<Suggestion> suggestions = new ArrayList<>();

    /**
     * Evaluates the metrics.
     *
     * @param metrics returns the value of an expression, or NaN
     * @param keys the keys of the application's file
     */
    PresetAdvisor(ToDoubleFunction<String> metrics, Map<String, String> keys) {
        this.metrics = metrics;
        this.keys = keys;
        inspectConnectionPool();
        inspectThreads(
                "Tomcat",
                "tomcat",
                "max",
                new Target("threads", "web-threads", "server.tomcat.threads.max", ""),
                Integer.MAX_VALUE);
        inspectThreads(
                "Jetty",
                "jetty",
                "max",
                new Target("threads", "web-threads", "server.jetty.threads.max", "server: jetty"),
                Integer.MAX_VALUE);
        inspectThreads(
                "The task executor",
                "executor",
                "core",
                new Target("executor", "executor", "spring.task.execution.pool.core-size", ""),
                readKey("spring.task.execution.pool.max-size", Integer.MAX_VALUE));
        inspectCache();
    }

    /**
     * The policy for one key.
     *
     * @param parameter another line of the policy's {@code spec}; empty for none
     */
    record Target(String name, String preset, String key, String parameter) {}

    /**
     * A policy to write.
     *
     * @param current the size that the instances report
     */
    record Suggestion(Target target, int current, int low, int high) {}

    /** Returns one sentence for each component that reports metrics. */
    List<String> observations() {
        return List.copyOf(observations);
    }

    List<Suggestion> suggestions() {
        return List.copyOf(suggestions);
    }

    private void inspectConnectionPool() {
        double size = metrics.applyAsDouble("last(adapter_hikari_max)");
        if (Double.isNaN(size)) return;
        if (metrics.applyAsDouble("count(adapter_hikari_max) - instances(adapter_hikari_max)") > 0) {
            observations.add("HikariCP has several pools. Write a connection-pool policy with key and pool for each.");
            return;
        }
        double wait = metrics.applyAsDouble("avg(hikaricp_connections_acquire_seconds" + WINDOW);
        String pool = "HikariCP has " + MetricChart.format(size) + " connections per instance";
        if (Double.isNaN(wait)) {
            observations.add(
                    pool + ", but no wait times. They need Spring Boot Actuator and half a minute of queries.");
            return;
        }
        observations.add(pool + ", up to "
                + MetricChart.format(metrics.applyAsDouble("max(hikaricp_connections_active" + WINDOW))
                + " in use. A query waits " + MetricChart.format(wait * 1_000) + " ms for a connection.");
        int current = (int) Math.round(size);
        suggestions.add(new Suggestion(
                new Target("pool", "connection-pool", "spring.datasource.hikari.maximum-pool-size", ""),
                current,
                current,
                Math.max(CONNECTIONS_HIGH_MIN, current * GROWTH)));
    }

    private void inspectThreads(String component, String adapter, String sizeGauge, Target target, int most) {
        String prefix = "adapter_" + adapter + "_";
        double size = metrics.applyAsDouble("last(" + prefix + sizeGauge + ")");
        double active = metrics.applyAsDouble("max(" + prefix + "active" + WINDOW);
        double waiting = metrics.applyAsDouble("avg(" + prefix + "waiting" + WINDOW);
        if (Double.isNaN(size + active + waiting)) return;
        int current = (int) Math.round(size);
        String seen = component + " has " + current + " threads, up to " + MetricChart.format(active) + " in use, and "
                + MetricChart.format(waiting) + " tasks wait.";
        if (waiting < 1 && active < BUSY_SHARE * size) {
            observations.add(seen + " It needs no policy at this load.");
        } else if (most <= current) {
            observations.add(seen + " Raise its maximum size before a policy can add threads.");
        } else {
            observations.add(seen);
            suggestions.add(new Suggestion(target, current, current, Math.min(most, current * GROWTH)));
        }
    }

    private void inspectCache() {
        double hits = metrics.applyAsDouble("rate(adapter_caffeine_hits_total" + WINDOW);
        double ratio = hits / (hits + metrics.applyAsDouble("rate(adapter_caffeine_misses_total" + WINDOW));
        if (Double.isNaN(ratio)) return;
        double evictions = metrics.applyAsDouble("rate(adapter_caffeine_evictions_total" + WINDOW);
        String seen = "Caffeine has a hit ratio of " + MetricChart.format(ratio * 100) + "% and "
                + MetricChart.format(evictions) + " evictions per second.";
        int current = readKey("cache.size", 0);
        if (!(ratio < 0.9 && evictions > 0)) {
            observations.add(seen + " It needs no policy at this load.");
        } else if (current < 1) {
            observations.add(
                    seen
                            + " To tune it, add the key cache.size and write maximumSize=${cache.size} in spring.cache.caffeine.spec.");
        } else {
            observations.add(seen);
            suggestions.add(new Suggestion(new Target("cache", "cache-size", "cache.size", ""), current, current, (int)
                    Math.min(Integer.MAX_VALUE, (long) current * GROWTH)));
        }
    }

    /** Returns a key as the file spells it. Spring ignores letter case, dashes and underscores. */
    String findSpelling(String key) {
        if (keys.containsKey(key)) return key;
        return keys.keySet().stream()
                .filter(each -> each.replaceAll("[-_]", "").equalsIgnoreCase(key.replace("-", "")))
                .findFirst()
                .orElse(key);
    }

    private int readKey(String key, int otherwise) {
        String value = keys.getOrDefault(findSpelling(key), "").strip();
        return value.matches("\\d{1,9}") ? Integer.parseInt(value) : otherwise;
    }
}
