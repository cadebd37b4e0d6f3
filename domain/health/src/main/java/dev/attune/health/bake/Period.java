package dev.attune.health.bake;

import dev.attune.health.routes.Responses;
import dev.attune.health.routes.Traffic;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What an application reported in some steps.
 *
 * @param instances has each instance that reported any metric
 * @param newErrors the error lines of the log templates that had appeared recently, by template id
 * @param incomplete whether a memory limit has cost some of the totals
 */
record Period(
        int steps,
        Responses total,
        ResponseTable routes,
        ResponseTable instances,
        Map<String, Integer> newErrors,
        boolean incomplete) {
    static final int ROUTES_MAX = 300;
    static final int INSTANCES_MAX = 2_000;
    static final Period NONE = sum(List.of());

    private static final int BASE_BYTES = 120;
    private static final int ERROR_BYTES = 60;

    /** Adds up periods, without their new errors. */
    static Period sum(List<Period> parts) {
        return new Period(
                parts.stream().mapToInt(Period::steps).sum(),
                total(parts, Period::total),
                ResponseTable.sum(parts.stream().map(Period::routes).toList(), ROUTES_MAX),
                ResponseTable.sum(parts.stream().map(Period::instances).toList(), INSTANCES_MAX),
                Map.of(),
                parts.stream().anyMatch(Period::incomplete));
    }

    /** Adds up one subject of some periods, such as a route. */
    static Responses total(List<Period> parts, Function<Period, Responses> subject) {
        Responses sum = Responses.NONE;
        for (Period each : parts) sum = sum.plus(subject.apply(each));
        return sum;
    }

    /** Returns whether any instance reported. Without that, no requests are missing data, and not silence. */
    boolean isHeard() {
        return instances != ResponseTable.EMPTY;
    }

    /** Returns the requests of some instances, as one route. */
    Period limitTo(Collection<String> names) {
        SortedMap<String, Responses> own = new TreeMap<>();
        for (String each : names) if (instances.contains(each)) own.put(each, instances.get(each));
        if (own.isEmpty())
            return new Period(steps, Responses.NONE, ResponseTable.EMPTY, ResponseTable.EMPTY, Map.of(), incomplete);
        Responses sum = own.values().stream().reduce(Responses.NONE, Responses::plus);
        ResponseTable route = new ResponseTable(new TreeMap<>(Map.of(Traffic.UNMATCHED, sum)));
        return new Period(steps, sum, route, new ResponseTable(own), Map.of(), incomplete);
    }

    Period withoutRoutes() {
        return new Period(steps, total, ResponseTable.EMPTY, instances, newErrors, incomplete);
    }

    long bytes() {
        return BASE_BYTES + routes.bytes() + instances.bytes() + (long) ERROR_BYTES * newErrors.size();
    }
}
