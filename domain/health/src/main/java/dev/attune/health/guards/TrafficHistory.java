package dev.attune.health.guards;

import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Slowdown;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.signals.statistic.Moments;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;

/**
 * How a group of instances did before a change.
 *
 * @param usual its recent minutes, without the incidents that had ended
 * @param latest its last moments, which show an incident that was still going on
 */
public record TrafficHistory(Period usual, Period latest) {
    public static final TrafficHistory UNKNOWN = new TrafficHistory(Period.NONE, Period.NONE);

    private static final int BLOCK_REPORTS = 3;
    private static final double INCIDENT_SLOWNESS = 2;
    private static final double INCIDENT_SUCCESSES = 0.75;
    private static final double INCIDENT_SHARE = 0.1;

    /** Summarizes some steps, oldest first. */
    public static TrafficHistory of(List<Period> steps, int stepsPerReport) {
        int block = Math.max(BLOCK_REPORTS, stepsPerReport);
        Period latest = Period.sumNewest(steps, block);
        List<Period> calm = new ArrayList<>();
        for (int end = steps.size(); end > 0; end -= block) {
            Period each = Period.sumNewest(steps.subList(0, end), block);
            if (!isIncident(each, latest)) calm.add(each);
        }
        return new TrafficHistory(Period.sum(calm), latest);
    }

    public boolean isKnown() {
        return usual.total().all() > 0;
    }

    Reference toReference(int stepsPerReport) {
        return new Reference(0, usual, latest, Double.NaN, stepsPerReport, false, false);
    }

    /** Returns the median ratio of two groups over their minutes, which an incident of one hardly moves; NaN if none has one. */
    static double estimateRatio(List<Period> own, List<Period> others, ToDoubleBiFunction<Period, Period> ratio) {
        double[] minutes = IntStream.iterate(own.size(), end -> end > 0, end -> end - TrafficLog.MINUTE_STEPS)
                .mapToDouble(end -> ratio.applyAsDouble(
                        Period.sumNewest(own.subList(0, end), TrafficLog.MINUTE_STEPS),
                        Period.sumNewest(others.subList(0, end), TrafficLog.MINUTE_STEPS)))
                .filter(each -> Double.isFinite(each) && each > 0)
                .toArray();
        return minutes.length == 0 ? Double.NaN : Moments.median(minutes);
    }

    boolean endsInIncident() {
        return isIncident(latest, usual);
    }

    private static boolean isIncident(Period period, Period normal) {
        Work own = period.total();
        Work other = normal.total();
        double least = INCIDENT_SUCCESSES * normal.successRate() * period.exposure();
        return Slowdown.measure(Period.ALL, period, normal).factor() > INCIDENT_SLOWNESS
                || own.done() < least - 2 * StrictMath.sqrt(least)
                || own.done() + 2 < (other.done() / other.all() - INCIDENT_SHARE) * own.all();
    }
}
