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
    private static final String READINESS_STATE = "readinessState";
    private static final String READINESS_GROUP = "readiness";
    private static final List<String> REGISTRIES =
            List.of("healthContributorRegistry", "reactiveHealthContributorRegistry");
    private static final Set<String> FAILING = Set.of("DOWN", "OUT_OF_SERVICE");

    static boolean hasActuator(ApplicationContext context) {
        return context.containsBean(ENDPOINT) && REGISTRIES.stream().anyMatch(context::containsBean);
    }

    /** Runs each health indicator on its own thread, so that one that hangs hides no other. Without Actuator, reads only the readiness state. */
    static HealthReport read(ApplicationContext context, ProbeLog probes, Duration timeout)
            throws InterruptedException {
        Map<String, Future<Map<String, String>>> results = new TreeMap<>();
        for (String name : listIndicators(context)) results.put(name, startReading(context, probes, name));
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
        ApplicationAvailability availability =
                context.getBeanProvider(ApplicationAvailability.class).getIfUnique();
        if (availability != null && availability.getReadinessState() == ReadinessState.REFUSING_TRAFFIC)
            unready.put(READINESS_STATE, "its readiness state is REFUSING_TRAFFIC");
        return new HealthReport(down, List.copyOf(unresponsive), String.join("; ", unready.values()));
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

    private static Future<Map<String, String>> startReading(ApplicationContext context, ProbeLog probes, String name) {
        Object endpoint = context.getBean(ENDPOINT);
        FutureTask<Map<String, String>> task = new FutureTask<>(() -> probes.ignore(() -> {
            Map<String, String> failing = new TreeMap<>();
            Object health = LibraryCalls.call(endpoint, "healthForPath", (Object) new String[] {name});
            collect(name.equals(READINESS_GROUP) ? "" : name, health, failing);
            return failing;
        }));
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
