package dev.attune.health.guards;

import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.StepTotals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The durations of requests, each relative to the usual duration of its route. A few requests to a slow route dominate a plain
 * mean and hide a change of the main route. A view of the store. Not thread-safe.
 */
final class RouteLatencies {
    /** Shorter mean durations count as equal. */
    static final double SECONDS_MIN = 0.001;

    private final List<Route> routes = new ArrayList<>();

    private double relativeTotal;
    private double secondsTotal;

    private record Route(StepTotals requests, StepTotals seconds, double usualSeconds) {}

    /** Takes the usual durations from some steps of the first candidates whose routes are recorded. */
    RouteLatencies(SignalQuery query, HttpMetrics metrics, List<String> candidates, int instancesMax, long[] ends) {
        Map<Object, StepTotals> durations = metrics.readSeconds(query::routes).splitBy(metrics::findDurationKey);
        StepTotals timed = query.routes(metrics.timed());
        List<String> instances =
                candidates.stream().filter(timed::isSentBy).limit(instancesMax).toList();
        timed.splitBy(metrics::findDurationKey).forEach((route, requests) -> {
            query.checkLimit();
            StepTotals seconds = durations.get(route);
            if (seconds == null) return;
            double count = 0;
            double sum = 0;
            for (String id : instances) {
                for (long end : ends) {
                    if (!(requests.count(id, end) > 0 && seconds.sum(id, end) >= 0)) continue;
                    count += requests.count(id, end);
                    sum += seconds.sum(id, end);
                }
            }
            if (count == 0) return;
            double usual = Math.max(SECONDS_MIN, sum / count);
            routes.add(new Route(requests, seconds, usual));
            secondsTotal += sum;
            relativeTotal += sum / usual;
        });
    }

    /** Returns the duration that a relative duration of 1 stands for. */
    double usualSeconds() {
        return secondsTotal / relativeTotal;
    }

    boolean hasSeveralRoutes() {
        return routes.size() > 1;
    }

    /** Returns the mean relative duration of an instance's requests in one step; NaN without requests. */
    double read(String instance, long endMillis) {
        double count = 0;
        double sum = 0;
        for (Route route : routes) {
            double requests = route.requests.count(instance, endMillis);
            if (!(requests > 0)) continue;
            count += requests;
            sum += Math.max(requests * SECONDS_MIN, route.seconds.sum(instance, endMillis)) / route.usualSeconds;
        }
        return sum / count;
    }

    /** Returns the mean duration that a group would have with the usual mix of routes; NaN without requests. */
    double estimateSeconds(List<String> instances, long[] ends) {
        double count = 0;
        double sum = 0;
        for (Route route : routes) {
            for (String id : instances) {
                for (long end : ends) {
                    if (!(route.requests.count(id, end) > 0 && route.seconds.sum(id, end) >= 0)) continue;
                    count += route.requests.count(id, end);
                    sum += route.seconds.sum(id, end) / route.usualSeconds;
                }
            }
        }
        return sum / count * usualSeconds();
    }
}
