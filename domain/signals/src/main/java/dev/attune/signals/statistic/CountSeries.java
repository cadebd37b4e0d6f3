package dev.attune.signals.statistic;

import dev.attune.signals.statistic.SequentialCounts.Count;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The events of a group of instances over time. It separates their usual rate from incidents.
 *
 * @param points equal periods, oldest first; one without exposure is unknown
 */
public record CountSeries(List<Count> points) {
    public static final CountSeries EMPTY = new CountSeries(List.of());

    /** An incident has this multiple of the usual events, and {@link #INCIDENT_EVENTS} more. */
    private static final double INCIDENT_FACTOR = 3;

    private static final double INCIDENT_EVENTS = 3;

    /** An incident ends with this many normal points. Under a low load, not every point has an event. */
    private static final int RECOVERY_POINTS = 3;

    private static final int WINDOW_POINTS = 6;
    private static final double LOWER_QUARTILE = 0.25;

    /** Any further incidents are the normal behaviour of the service. */
    private static final int EXCEPTIONS_MAX = 3;

    public CountSeries {
        points = List.copyOf(points);
    }

    /**
     * A period with far more events than usual.
     *
     * @param to the index after its last point
     * @param length how many of its points are raised
     */
    public record Incident(int from, int to, int length) {
        /** Returns this period with one more point on each side, because instances report at different moments. */
        public Incident widen() {
            return new Incident(from - 1, to + 1, length);
        }
    }

    public int size() {
        return points.size();
    }

    public int countKnown() {
        return (int) points.stream().filter(each -> each.exposure() > 0).count();
    }

    public Count sum() {
        return sum(0, size());
    }

    private Count sum(int from, int to) {
        Count sum = Count.NONE;
        for (int i = from; i < to; i++) sum = sum.plus(points.get(i));
        return sum;
    }

    public CountSeries takeNewest(int count) {
        return new CountSeries(points.subList(Math.max(0, size() - count), size()));
    }

    /** Returns this series with the points of some periods unknown. */
    public CountSeries without(List<Incident> incidents) {
        List<Count> kept = new ArrayList<>(points);
        for (Incident each : incidents)
            for (int i = Math.max(0, each.from); i < Math.min(size(), each.to); i++) kept.set(i, Count.NONE);
        return new CountSeries(kept);
    }

    /** Returns the rate outside of incidents, provided that a quarter of the series or its end is calm; NaN without data. */
    public double estimateUsualRate() {
        CountSeries known = new CountSeries(
                points.stream().filter(each -> each.exposure() > 0).toList());
        if (known.size() == 0) return Double.NaN;
        int window = Math.max(1, Math.min(WINDOW_POINTS, known.size() / 4));
        double[] rates = IntStream.rangeClosed(window, known.size())
                .mapToDouble(end -> known.sum(end - window, end).cautiousRate())
                .toArray();
        double low = Math.min(Moments.quantile(rates, LOWER_QUARTILE), rates[rates.length - 1]);
        Count calm = without(findIncidents(low)).sum();
        return calm.exposure() > 0 ? calm.cautiousRate() : low;
    }

    public List<Incident> findIncidents() {
        return findIncidents(estimateUsualRate());
    }

    /** Returns the periods that are far above a rate, oldest first. */
    public List<Incident> findIncidents(double usualRate) {
        List<Incident> found = new ArrayList<>();
        int from = 0;
        while (from < size()) {
            Incident run = followRun(from, usualRate);
            if (computeExcess(sum(from, run.to), usualRate) > INCIDENT_EVENTS) found.add(run);
            from = Math.max(from + 1, run.to);
        }
        return found;
    }

    /** Returns the raised points that begin at an index; none if that point is normal. */
    private Incident followRun(int from, double usualRate) {
        Incident run = new Incident(from, from, 0);
        for (int i = from; i < Math.min(size(), run.to + RECOVERY_POINTS); i++) {
            if (computeExcess(points.get(i), usualRate) > 0) run = new Incident(from, i + 1, run.length + 1);
            else if (i == from) break;
        }
        return run;
    }

    private static double computeExcess(Count count, double usualRate) {
        return count.events() - INCIDENT_FACTOR * usualRate * count.exposure();
    }

    /** Returns the state at the end of the series: the events of an incident that is going on, or else the usual ones. */
    public Count sumCurrentState() {
        List<Incident> incidents = findIncidents();
        return incidents.stream()
                .filter(each -> each.to == size() && each.length > 1)
                .map(each -> sum(Math.max(each.from + 1, each.to - WINDOW_POINTS), each.to))
                .findAny()
                .orElseGet(() -> without(incidents).sum());
    }

    /** Returns how many events tend to occur together (Pearson's dispersion), apart from the largest incidents; at least 1. */
    public double estimateDispersion() {
        CountSeries normal = without(findIncidents().stream()
                .sorted(Comparator.comparingDouble(
                        each -> -sum(each.from, each.to).events()))
                .limit(EXCEPTIONS_MAX)
                .toList());
        Count total = normal.sum();
        double squares = 0;
        for (Count each : normal.points) {
            double deviation = each.events() - total.rate() * each.exposure();
            squares += deviation * deviation;
        }
        return total.rate() > 0 ? Math.max(1, squares / total.events()) : 1;
    }
}
