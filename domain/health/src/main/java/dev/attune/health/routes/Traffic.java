package dev.attune.health.routes;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The responses of a group of instances in a period, by route. Immutable. */
public final class Traffic {
    /** Stands for all routes together. */
    static final String ALL = "all routes";

    /** Stands for the requests that no handler matched, such as those that a security filter answers. */
    public static final String UNMATCHED = "unmatched paths";

    static final Traffic NONE = new Traffic(Map.of(), 0);

    private final Map<String, Responses> byRoute;
    private final Responses total;
    private final double exposure;
    private final boolean knowsRoutes;

    /** @param exposure the number of steps, summed over the instances */
    public Traffic(Map<String, Responses> byRoute, double exposure) {
        this(byRoute, exposure, true);
    }

    private Traffic(Map<String, Responses> byRoute, double exposure, boolean knowsRoutes) {
        this.knowsRoutes = knowsRoutes;
        this.byRoute = Collections.unmodifiableMap(new LinkedHashMap<>(byRoute));
        this.exposure = exposure;
        Responses sum = Responses.NONE;
        for (Responses each : byRoute.values()) sum = sum.plus(each);
        total = sum;
    }

    static Traffic sum(List<Traffic> parts) {
        Map<String, Responses> byRoute = new LinkedHashMap<>();
        double exposure = 0;
        for (Traffic part : parts) {
            part.byRoute.forEach((route, responses) -> byRoute.merge(route, responses, Responses::plus));
            exposure += part.exposure;
        }
        Traffic sum = new Traffic(byRoute, exposure);
        return parts.stream().allMatch(Traffic::knowsRoutes) ? sum : sum.withoutRoutes();
    }

    /** Returns the same responses as if their routes were unknown. */
    public Traffic withoutRoutes() {
        return new Traffic(Map.of(UNMATCHED, total), exposure, false);
    }

    boolean knowsRoutes() {
        return knowsRoutes;
    }

    static Traffic sumNewest(List<Traffic> steps, int count) {
        return sum(steps.subList(Math.max(0, steps.size() - count), steps.size()));
    }

    Responses get(String route) {
        return route.equals(ALL) ? total : byRoute.getOrDefault(route, Responses.NONE);
    }

    Responses total() {
        return total;
    }

    double exposure() {
        return exposure;
    }

    Set<String> routes() {
        return byRoute.keySet();
    }

    /** Returns the routes with the most responses that were no errors. */
    List<String> listBusiest(int count) {
        return byRoute.keySet().stream()
                .filter(each -> countServed(each) > 0)
                .sorted(Comparator.comparingDouble(this::countServed).reversed())
                .limit(count)
                .toList();
    }

    double countServed(String route) {
        return get(route).succeeded() + get(route).redirected();
    }

    /** Returns the successful responses per instance and step. */
    double successRate() {
        return total.succeeded() / exposure;
    }

    /** Returns how many times longer these requests took than they would have in another group; NaN without a common route. */
    double measureSlowness(Traffic other) {
        if (knowsRoutes != other.knowsRoutes) return withoutRoutes().measureSlowness(other.withoutRoutes());
        double actual = 0;
        double expected = 0;
        for (String route : routes()) {
            if (other.get(route).timed() == 0) continue;
            actual += get(route).seconds();
            expected += get(route).timed() * other.get(route).meanSeconds();
        }
        return actual / expected;
    }
}
