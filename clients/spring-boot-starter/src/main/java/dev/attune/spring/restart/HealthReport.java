package dev.attune.spring.restart;

import dev.attune.spring.adapter.support.LibraryCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ReflectionUtils;

/**
 * The health of the application at one moment. Actuator is optional, and its types differ between Spring Boot 3 and 4, so they are read
 * by reflection.
 *
 * @param down a description of each failing health indicator, by name
 * @param unresponsive the indicators in {@code down} that gave no result in time
 * @param unready why the application refuses traffic; empty if it is ready
 */
record HealthReport(NavigableMap<String, String> down, List<String> unresponsive, String unready) {
    private static final String ENDPOINT = "healthEndpoint";
    private static final String GROUPS = "healthEndpointGroups";
    private static final String READINESS_STATE = "readinessState";
    private static final String READINESS_GROUP = "readiness";
    private static final List<String> REGISTRIES =
            List.of("healthContributorRegistry", "reactiveHealthContributorRegistry");
    private static final Set<String> FAILING = Set.of("DOWN", "OUT_OF_SERVICE");

    static boolean hasActuator(ApplicationContext context) {
        return context.containsBean(ENDPOINT) && REGISTRIES.stream().anyMatch(context::containsBean);
    }

    /** Runs each health indicator on its own thread, so that one that hangs hides no other. Without Actuator, reads only the readiness state. */
    static HealthReport read(ApplicationContext context, Duration timeout) throws InterruptedException {
        Map<String, Future<Map<String, String>>> results = new TreeMap<>();
        for (String name : listIndicators(context)) results.put(name, startReading(context, name));
        long deadline = System.nanoTime() + timeout.toNanos();
        NavigableMap<String, String> down = new TreeMap<>();
        NavigableMap<String, String> unready = new TreeMap<>();
        List<String> unresponsive = new ArrayList<>();
        for (var result : results.entrySet()) {
            String name = result.getKey();
            boolean group = name.equals(READINESS_GROUP);
            Map<String, String> failing = group ? unready : down;
            String subject = (group ? "the health group " : "the health indicator ") + name;
            try {
                failing.putAll(result.getValue().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
            } catch (ExecutionException e) {
                failing.put(name, subject + " throws " + e.getCause());
            } catch (TimeoutException e) {
                failing.put(name, subject + " does not respond");
                if (!group) unresponsive.add(name);
            }
        }
        down.remove(READINESS_STATE);
        if (refusesTraffic(context)) unready.put(READINESS_STATE, "its readiness state is REFUSING_TRAFFIC");
        return new HealthReport(down, List.copyOf(unresponsive), String.join("; ", unready.values()));
    }

    static boolean refusesTraffic(ApplicationContext context) {
        ApplicationAvailability availability =
                context.getBeanProvider(ApplicationAvailability.class).getIfUnique();
        return availability != null && availability.getReadinessState() == ReadinessState.REFUSING_TRAFFIC;
    }

    static boolean hasReadinessGroup(ApplicationContext context) {
        return hasActuator(context)
                && context.containsBean(GROUPS)
                && LibraryCalls.call(context.getBean(GROUPS), "get", READINESS_GROUP) != null;
    }

    /** Checks the readiness group on a new thread. The result is whether the HTTP status of its response would pass a probe. */
    static Future<Boolean> startReadinessProbe(ApplicationContext context) {
        return startReading(context, READINESS_GROUP, health -> {
            if (health == null) return false;
            Object group = LibraryCalls.get(context.getBean(GROUPS), "get", READINESS_GROUP);
            Object mapper = LibraryCalls.get(group, "getHttpCodeStatusMapper");
            return (Integer) LibraryCalls.get(mapper, "getStatusCode", LibraryCalls.get(health, "getStatus")) < 400;
        });
    }

    /** Returns the names of the top-level indicators, and of the readiness group. */
    private static Set<String> listIndicators(ApplicationContext context) {
        if (!hasActuator(context)) return Set.of();
        Set<String> names = new HashSet<>(Set.of(READINESS_GROUP));
        for (String registry : REGISTRIES)
            if (context.containsBean(registry) && context.getBean(registry) instanceof Iterable<?> entries)
                for (Object entry : entries)
                    names.add(LibraryCalls.get(entry, entry instanceof Record ? "name" : "getName")
                            .toString());
        return names;
    }

    private static Future<Map<String, String>> startReading(ApplicationContext context, String name) {
        return startReading(context, name, health -> {
            Map<String, String> failing = new TreeMap<>();
            collect(name.equals(READINESS_GROUP) ? "" : name, health, failing);
            return failing;
        });
    }

    private static <T> Future<T> startReading(
            ApplicationContext context, String name, Function<@Nullable Object, T> reader) {
        FutureTask<T> task = new FutureTask<>(() -> ProbeLog.ignore(() -> reader.apply(
                LibraryCalls.call(context.getBean(ENDPOINT), "healthForPath", (Object) new String[] {name}))));
        Thread thread = new Thread(task, "attune-health-" + name);
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    private static void collect(String name, @Nullable Object health, Map<String, String> failing) {
        if (health == null) return;
        Map<?, ?> components = readMap(health, "getComponents");
        components.forEach((child, each) -> collect((name.isEmpty() ? "" : name + "/") + child, each, failing));
        String status = String.valueOf(LibraryCalls.call(health, "getStatus"));
        if (!components.isEmpty() || !FAILING.contains(status)) return;
        Object error = readMap(health, "getDetails").get("error");
        failing.put(name, "the health indicator " + name + " is " + status + (error == null ? "" : " (" + error + ")"));
    }

    private static Map<?, ?> readMap(Object health, String getter) {
        return ReflectionUtils.findMethod(health.getClass(), getter) != null
                        && LibraryCalls.call(health, getter) instanceof Map<?, ?> map
                ? map
                : Map.of();
    }
}
