package dev.attune.spring.restart;

import dev.attune.spring.adapter.support.LibraryCalls;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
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
 * @param unready why the application refuses traffic; empty if it is ready
 */
record HealthReport(NavigableMap<String, String> down, String unready) {
    private static final String ENDPOINT = "healthEndpoint";
    private static final String READINESS_STATE = "readinessState";
    private static final Set<String> FAILING = Set.of("DOWN", "OUT_OF_SERVICE");

    /** Runs all health indicators on the calling thread. Without Actuator, reads only the readiness state. */
    static HealthReport read(ApplicationContext context) {
        NavigableMap<String, String> down = new TreeMap<>();
        NavigableMap<String, String> unready = new TreeMap<>();
        if (context.containsBean(ENDPOINT)) {
            Object endpoint = context.getBean(ENDPOINT);
            collect("", LibraryCalls.call(endpoint, "health"), down);
            collect("", LibraryCalls.call(endpoint, "healthForPath", (Object) new String[] {"readiness"}), unready);
            down.remove(READINESS_STATE);
        }
        ApplicationAvailability availability =
                context.getBeanProvider(ApplicationAvailability.class).getIfUnique();
        if (availability != null && availability.getReadinessState() == ReadinessState.REFUSING_TRAFFIC)
            unready.put(READINESS_STATE, "its readiness state is REFUSING_TRAFFIC");
        return new HealthReport(down, String.join("; ", unready.values()));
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
