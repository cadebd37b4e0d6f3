package dev.attune.tuning.policy;

import dev.attune.signals.expression.CronSchedule;
import dev.attune.signals.series.Steps;
import dev.attune.tuning.control.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.nodes.Node;

/** The ready-made policies. Each returns the fields of an ordinary goal or threshold policy. */
enum Preset {
    CONNECTION_POOL("maxWait", "pool"),
    WEB_THREADS("maxWaiting", "server"),
    EXECUTOR("maxWaiting"),
    CACHE_SIZE("hitRatio"),
    FLAG_OFF("errorRate", "alert", "set"),
    DEBUG_LOGGING("errorsPerMinute", "alert", "duration"),
    SCHEDULE("schedule", "tz");

    private static final String REQUESTS = "http_server_requests_seconds";
    private static final String FAILED_REQUESTS = REQUESTS + "{status=~\"5..\"}";
    private static final int FAILED_REQUESTS_MIN = 3;
    private static final int DEVIATIONS = 3;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    final List<String> parameters;

    Preset(String... parameters) {
        this.parameters = List.of(parameters);
    }

    private enum WebServer {
        TOMCAT,
        JETTY
    }

    /** Returns the fields as strings, lists, maps and YAML nodes. Windows are multiples of the metric step. */
    Map<String, Object> expand(Fields spec, Steps steps) {
        return switch (this) {
            case CONNECTION_POOL -> connectionPool(spec, steps);
            case WEB_THREADS -> webThreads(spec, steps);
            case EXECUTOR ->
                threadPool(
                        spec,
                        steps,
                        "spring.task.execution.pool.core-size",
                        "executor",
                        "adapter_executor_completed_total");
            case CACHE_SIZE -> cacheSize(spec, steps);
            case FLAG_OFF -> flagOff(spec, steps);
            case DEBUG_LOGGING -> debugLogging(spec, steps);
            case SCHEDULE -> schedule(spec, steps);
        };
    }

    private static Map<String, Object> connectionPool(Fields spec, Steps steps) {
        String pool = spec.has("pool") ? "{pool=\"" + name(spec, "pool") + "\"}" : "";
        String window = time(steps, 2);
        return map(
                "key", "spring.datasource.hikari.maximum-pool-size",
                "range", range(spec),
                "goal",
                        map(
                                "metric", "avg(hikaricp_connections_acquire_seconds" + pool + ", " + window + ")",
                                "below", number(positive(spec, "maxWait", spec.duration("maxWait", 50) / 1_000.0)),
                                "helps", "higher",
                                "proxy", "max(hikaricp_connections_active" + pool + ", " + time(steps, 3) + ")",
                                "throughput", "rate(hikaricp_connections_usage_seconds" + pool + ", " + window + ")"),
                "limits", poolLimits(steps));
    }

    private static Map<String, Object> webThreads(Fields spec, Steps steps) {
        return spec.word("server", WebServer.values(), WebServer.TOMCAT) == WebServer.TOMCAT
                ? threadPool(spec, steps, "server.tomcat.threads.max", "tomcat", "adapter_tomcat_requests_total")
                : threadPool(spec, steps, "server.jetty.threads.max", "jetty", REQUESTS);
    }

    private static Map<String, Object> threadPool(
            Fields spec, Steps steps, String key, String adapter, String counter) {
        String prefix = "adapter_" + adapter + "_";
        String window = time(steps, 3);
        Map<String, Object> goal = map(
                "metric",
                "avg(" + prefix + "waiting, " + window + ")",
                "below",
                number(positive(spec, "maxWaiting", spec.number("maxWaiting", 2))),
                "helps",
                "higher",
                "proxy",
                "max(" + prefix + "active, " + window + ")",
                "throughput",
                "rate(" + counter + ", " + window + ")");
        return map("key", key, "range", range(spec), "goal", goal, "limits", poolLimits(steps));
    }

    /** One late report leaves a step of these short windows empty. That distorts neither a mean nor the throughput. */
    private static Map<String, Object> poolLimits(Steps steps) {
        return map("tick", tick(steps), "minCoverage", "50%");
    }

    private static Map<String, Object> cacheSize(Fields spec, Steps steps) {
        String window = ", " + time(steps, 6) + ")";
        String hits = "rate(adapter_caffeine_hits_total" + window;
        String lookups = "(" + hits + " + rate(adapter_caffeine_misses_total" + window + ")";
        return map(
                "key", "cache.size",
                "range", range(spec),
                "steps",
                        map(
                                "when",
                                hits + " < " + number(share(spec, "hitRatio", 0.9)) + " * " + lookups
                                        + " && rate(adapter_caffeine_evictions_total" + window + " > 0"
                                        + " && max(adapter_caffeine_size" + window
                                        + " >= 0.9 * max(adapter_caffeine_max" + window,
                                "for",
                                time(steps, 6),
                                "change",
                                "+50%",
                                "explain",
                                "the cache has {1} hits and {3} misses per second",
                                "clear",
                                "max(adapter_caffeine_size" + window + " < 0.5 * max(adapter_caffeine_max" + window),
                "return", map("for", time(steps, 90), "by", "25%", "every", time(steps, 30)),
                "limits", map("cooldown", time(steps, 12)));
    }

    private static Map<String, Object> flagOff(Fields spec, Steps steps) {
        String window = time(steps, 2);
        String share = "ratio(" + FAILED_REQUESTS + ", " + REQUESTS + ", " + window + ")";
        double limit = share(spec, "errorRate", 0.05);
        String requests = "increase(" + REQUESTS + ", " + window + ")";
        String excess = "(" + share + " - " + number(limit) + ")";
        // The first product is the number of failures. It is 0, not missing, before the first failure.
        // The second is the squared distance from the limit, which must exceed what random failures explain.
        String errors = share + " > " + number(limit) + " && " + share + " * " + requests + " > "
                + (FAILED_REQUESTS_MIN - 0.5) + " && " + excess + " * " + excess + " * " + requests + " > "
                + number(StrictMath.rint(1e6 * DEVIATIONS * DEVIATIONS * limit * (1 - limit)) / 1e6);
        Map<String, Object> trigger =
                map("when", alertOr(spec, errors), "for", "0s", "set", spec.has("set") ? spec.need("set") : "false");
        if (!spec.has("alert"))
            trigger.put(
                    "explain",
                    "the share of failed requests is {1} (limit: " + number(limit) + ", plus a margin for chance)");
        // Turning the flag off ends the errors, so their absence does not show that the feature works.
        if (!spec.has("return")) trigger.put("clear", "false");
        return map("steps", trigger, "limits", map("tick", tick(steps), "cooldown", "0s"));
    }

    private static Map<String, Object> debugLogging(Fields spec, Steps steps) {
        double perMinute = positive(spec, "errorsPerMinute", spec.number("errorsPerMinute", 10));
        String errors = "logs(\"ERROR\", " + time(steps, 6) + ") > " + number(perMinute * steps.times(6) / 60_000);
        Object duration = spec.has("duration") ? spec.need("duration") : time(steps, 30);
        return map(
                "steps", map("when", alertOr(spec, errors), "for", "0s", "set", "DEBUG", "clear", "true"),
                "return", map("for", duration),
                "limits", map("tick", tick(steps), "cooldown", duration));
    }

    private static Map<String, Object> schedule(Fields spec, Steps steps) {
        String zone = spec.text("tz", "UTC");
        Fields.checked(spec.has("tz") ? spec.need("tz") : spec.node(), () -> new CronSchedule(List.of(), zone));
        List<String> crons = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        boolean numeric = false;
        for (Node each : spec.list("schedule")) {
            Fields entry = new Fields(each);
            String cron = entry.text("cron").strip().replaceAll("\\s+", " ");
            if (!Fields.checked(entry.need("cron"), () -> new CronSchedule(List.of(cron), zone))
                    .everStarts())
                throw Fields.error(each, "cron: " + cron + " never occurs (expected: a date that exists)");
            if (crons.contains(cron)) throw Fields.error(each, "cron: " + cron + " twice (expected: once)");
            crons.add(cron);
            values.add(map("size", Integer.toString(crons.size()), "set", entry.need("set")));
            numeric |= Setting.of(entry.text("set")).isNumber();
            entry.end();
        }
        if (crons.size() < 2)
            throw Fields.error(
                    spec.node(),
                    "schedule: " + crons.size() + " entries (expected: at least two, each with cron and set)");
        String active = "schedule(\"" + String.join("; ", crons) + "\", \"" + zone + "\")";
        Map<String, Object> fields = map(
                "steps",
                        map(
                                "when",
                                active + " > 0",
                                "for",
                                "0s",
                                "size",
                                active,
                                "at",
                                values,
                                "follow",
                                "true",
                                "explain",
                                "entry {1} of the schedule is active (" + String.join("; ", crons) + " in " + zone
                                        + ")"),
                "limits", map("tick", tick(steps), "cooldown", "0s", "maxStep", "1000%"));
        if (numeric) fields.put("strategy", "immediate");
        return fields;
    }

    private static String alertOr(Fields spec, String condition) {
        return spec.has("alert") ? "alert(\"" + name(spec, "alert") + "\")" : condition;
    }

    /** Returns a parameter that is safe to quote in an expression. */
    private static String name(Fields spec, String field) {
        String name = spec.text(field);
        if (name.chars().anyMatch(c -> c == '"' || c == '\\' || c < ' '))
            throw Fields.error(
                    spec.need(field), field + ": has a quote, a backslash or a line break (expected: a name)");
        return name;
    }

    private static Map<String, Object> range(Fields spec) {
        List<Node> bounds = spec.list("envelope");
        if (bounds.size() != 2)
            throw Fields.error(
                    spec.node(),
                    "envelope: " + bounds.size()
                            + " values (expected: the lowest and the highest safe value, as in [4, 30])");
        if (Fields.number(bounds.get(0), "envelope") < 1)
            throw Fields.error(bounds.get(0), "envelope: starts below 1 (expected: a size)");
        return map("min", bounds.get(0), "max", bounds.get(1), "relief", "up");
    }

    private static double positive(Fields spec, String field, double value) {
        if (value > 0) return value;
        throw Fields.error(spec.need(field), field + ": " + spec.text(field) + " (expected: > 0)");
    }

    private static double share(Fields spec, String field, double otherwise) {
        double value = spec.number(field, otherwise);
        if (value > 0 && value < 1) return value;
        throw Fields.error(spec.need(field), field + ": " + spec.text(field) + " (expected: a share such as 5%)");
    }

    private static String number(double value) {
        return Setting.of(value).text();
    }

    private static String tick(Steps steps) {
        return Math.max(1, steps.millis() / 1_000) + "s";
    }

    private static String time(Steps steps, int count) {
        long millis = steps.times(count);
        if (millis % 60_000 == 0) return millis / 60_000 + "m";
        return millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
    }

    private static Map<String, Object> map(Object... namesAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) map.put((String) namesAndValues[i], namesAndValues[i + 1]);
        return map;
    }
}
