package dev.attune.health.routes;

import java.util.ArrayList;
import java.util.List;

/**
 * How a group of instances did before a change.
 *
 * @param usual its recent minutes, without the incidents that had ended
 * @param latest its last moments, which show an incident that was still going on
 */
public record TrafficHistory(Traffic usual, Traffic latest) {
    public static final TrafficHistory UNKNOWN = new TrafficHistory(Traffic.NONE, Traffic.NONE);

    private static final int BLOCK_REPORTS = 3;
    private static final double INCIDENT_SLOWNESS = 2;
    private static final double INCIDENT_SUCCESSES = 0.75;
    private static final double INCIDENT_SHARE = 0.1;

    /** Summarizes some steps, oldest first. */
    public static TrafficHistory of(List<Traffic> steps, int stepsPerReport) {
        int block = Math.max(BLOCK_REPORTS, stepsPerReport);
        Traffic latest = Traffic.sumNewest(steps, block);
        List<Traffic> calm = new ArrayList<>();
        for (int end = steps.size(); end > 0; end -= block) {
            Traffic each = Traffic.sumNewest(steps.subList(0, end), block);
            if (!isIncident(each, latest)) calm.add(each);
        }
        return new TrafficHistory(Traffic.sum(calm), latest);
    }

    public boolean isKnown() {
        return usual.total().all() > 0;
    }

    boolean endsInIncident() {
        return isIncident(latest, usual);
    }

    private static boolean isIncident(Traffic period, Traffic normal) {
        Responses own = period.total();
        Responses other = normal.total();
        double least = INCIDENT_SUCCESSES * normal.successRate() * period.exposure();
        return period.measureSlowness(normal) > INCIDENT_SLOWNESS
                || own.succeeded() < least - 2 * StrictMath.sqrt(least)
                || own.succeeded() + 2 < (other.succeeded() / other.all() - INCIDENT_SHARE) * own.all();
    }
}
