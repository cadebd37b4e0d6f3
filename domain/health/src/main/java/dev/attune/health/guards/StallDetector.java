package dev.attune.health.guards;

import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.verdict.GuardEvidence;
import dev.attune.health.work.Period;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkOutcome;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.StepTotals;
import dev.attune.signals.statistic.Points;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds canaries that have stopped giving a guard of the writer's own anything to measure. It treats the guard's total, or its values, as their
 * requests. A canary that was idle before the change is not stalled.
 */
record StallDetector(StageGroups groups) {
    /** Independent of the metric step, because a healthy process can pause for seconds. */
    static final long SILENT_MILLIS = 60_000;

    /** The reason of a verdict that waits, because silence would otherwise fail it. */
    static final String REPORTS_REFUSED =
            "metrics of the canaries are missing, but the leader was overloaded and has dropped reports; give it more CPU time";

    private static final int SILENT_POINTS_MIN = 3;
    private static final int STEADY_POINTS = 20;
    private static final double STEADY_SHARE = 0.95;
    private static final double HALVES_RATIO_MIN = 0.4;
    /** A stalled instance may still answer health checks. */
    private static final Thresholds STALLED = Thresholds.ofThroughput(0.05);

    /** Returns whether at least half of the canaries no longer complete the requests that {@code total} counts. */
    boolean hasStalled(Selector total) {
        StepTotals counts = groups.query().totals(total);
        int length = groups.query().steps().count(SILENT_MILLIS);
        long[] ends = StageGroups.takeNewest(groups.endsAfter(), length);
        List<Period> others = read(counts, groups.baseline(), ends);
        if (ends.length < length || !keptServing(others)) return false;
        // An instance that never reports the metric, such as a worker, serves no requests.
        return isMost(
                groups.canaries().stream()
                        .filter(counts::isSentBy)
                        .filter(id -> isSilent(
                                read(counts, List.of(id), ends), others,
                                Period.sum(read(counts, List.of(id), groups.endsJustBefore(length))), STALLED))
                        .count(),
                groups.canaries().size());
    }

    private static List<Period> read(StepTotals counts, List<String> group, long[] ends) {
        return LongStream.of(ends)
                .mapToObj(end -> toPeriod(
                        group.stream()
                                .filter(id -> counts.wasSentBefore(id, end))
                                .count(),
                        counts.countAll(group, end)))
                .toList();
    }

    /** Returns whether at least half of the canaries no longer have values, while the baseline has them without gaps. */
    static boolean hasStalled(GuardEvidence.Levels levels, long pointMillis) {
        boolean hasHistory =
                count(levels.baselineBefore(), Integer.MAX_VALUE).total().done() > 0;
        int length = (int) Math.max(SILENT_POINTS_MIN, SILENT_MILLIS / pointMillis) * (hasHistory ? 1 : 2);
        if (!(count(levels.baselineAfter(), Integer.MAX_VALUE).successRate() >= STEADY_SHARE)) return false;
        return isMost(
                IntStream.range(0, levels.canaryAfter().size())
                        .filter(i -> !hasHistory
                                || count(levels.canaryBefore().subList(i, i + 1), STEADY_POINTS)
                                                .total()
                                                .done()
                                        == STEADY_POINTS)
                        .mapToObj(i -> count(levels.canaryAfter().subList(i, i + 1), length))
                        .filter(own -> own.exposure() == length
                                && isSilent(
                                        List.of(own),
                                        List.of(count(levels.baselineAfter(), length)),
                                        Period.NONE,
                                        Thresholds.ofThroughput(0).shorten(0)))
                        .count(),
                levels.canaryAfter().size());
    }

    /** Returns the last points of some instances, with the known ones as work. */
    private static Period count(List<double[]> instances, int length) {
        double[] points = instances.stream()
                .flatMapToDouble(each -> Arrays.stream(each).skip(Math.max(0, each.length - length)))
                .toArray();
        return toPeriod(points.length, Points.known(points).length);
    }

    private static Period toPeriod(long exposure, double count) {
        return Period.ofStep((int) exposure, Work.of(WorkOutcome.DONE, count, 0), Map.of());
    }

    private static boolean isSilent(List<Period> own, List<Period> others, Period before, Thresholds row) {
        double weight = before.successRate() / Period.sum(others).successRate();
        Observed observed = Observed.beside(List.of("canary"), own, others).withWeight(weight < 1 ? weight : 1);
        return Comparison.findClearest(observed, new TrafficHistory(before, before).toReference(1), row)
                .isPresent();
    }

    private static boolean isMost(long stalled, int canaries) {
        return stalled > 0 && 2 * stalled >= canaries;
    }

    /**
     * Returns whether the baseline served requests in both halves of some steps; true without a baseline. Otherwise the groups may
     * share an outage, whose start or end they report at different moments.
     */
    static boolean keptServing(List<Period> baseline) {
        double[] halves = new double[2];
        for (int i = 0; i < baseline.size(); i++)
            halves[2 * i / baseline.size()] += baseline.get(i).total().all();
        return Math.min(halves[0], halves[1]) >= HALVES_RATIO_MIN * Math.max(halves[0], halves[1]);
    }
}
