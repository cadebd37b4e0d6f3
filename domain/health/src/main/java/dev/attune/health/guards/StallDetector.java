package dev.attune.health.guards;

import dev.attune.health.verdict.GuardEvidence;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.StepTotals;
import dev.attune.signals.series.Steps;
import dev.attune.signals.statistic.Points;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Finds canaries that have stopped responding. A request that hangs is neither slow nor failed in any metric, so the only
 * evidence is the absence of data. A canary that was idle before the change is not stalled.
 *
 * @param query the metrics of the application at the time of the check
 */
record StallDetector(SignalQuery query, ConnectedInstances fleet, StageReadings.Change change) {
    /** Independent of the metric step, because a healthy process can pause for seconds. */
    static final long SILENT_MILLIS = 60_000;

    /** The reason of a verdict that waits, because silence would otherwise fail it. */
    static final String REPORTS_REFUSED =
            "metrics of the canaries are missing, but the leader was overloaded and has dropped reports; give it more CPU time";

    private static final int SILENT_POINTS_MIN = 3;
    private static final int STEADY_POINTS = 20;
    private static final double STEADY_SHARE = 0.95;

    private static final double HALVES_RATIO_MIN = 0.4;

    /** With fewer expected requests, silence can be random. */
    private static final double EXPECTED_MIN = 20;

    /** A stalled instance may still answer health checks. */
    private static final double REMAINING_SHARE = 0.05;

    /** Returns whether at least half of the canaries no longer complete the requests that {@code total} counts. */
    boolean hasStalled(Selector total) {
        Steps steps = query.steps();
        long window = steps.roundUp(SILENT_MILLIS);
        long observed = steps.windowEndMillis(query.nowMillis()) - change.afterMillis(steps);
        if (observed < window) return false;
        long start = steps.windowEndMillis(query.nowMillis()) - window;
        long[] ends = LongStream.rangeClosed(1, steps.count(window))
                .map(each -> start + each * steps.millis())
                .toArray();
        if (!keptServing(query.totals(total), fleet.on(ComparisonSide.BASELINE), ends)) return false;
        double baseline = fleet.on(ComparisonSide.BASELINE).stream()
                .mapToDouble(id -> query.onInstance(id).countObserved(total, window))
                .average()
                .orElse(Double.POSITIVE_INFINITY);
        SignalQuery before = query.at(steps.evaluationMillis(change.beforeMillis(steps)));
        List<String> canaries = fleet.on(ComparisonSide.CANARY);
        int stalled = 0;
        for (String id : canaries) {
            Reading own = before.onInstance(id).increase(total, window);
            // An instance that never reports the metric, such as a worker, serves no requests.
            if (own.isMissing()
                    && query.onInstance(id).coverage(total, observed).value() == 0) continue;
            double expected = own.isMissing() ? baseline : Math.min(baseline, own.value());
            if (expected < EXPECTED_MIN || Double.isInfinite(expected)) continue;
            double tolerated = own.isMissing() ? 0 : expected * REMAINING_SHARE;
            if (query.onInstance(id).countObserved(total, window) <= tolerated) stalled++;
        }
        return stalled > 0 && stalled * 2 >= canaries.size();
    }

    /**
     * Returns whether the baseline served requests in both halves of some steps; true without a baseline. Otherwise the groups may
     * share an outage, whose start or end they report at different moments.
     */
    static boolean keptServing(StepTotals requests, List<String> baseline, long[] ends) {
        double[] halves = new double[2];
        for (int i = 0; i < ends.length; i++) halves[2 * i / ends.length] += requests.countAll(baseline, ends[i]);
        return Math.min(halves[0], halves[1]) >= HALVES_RATIO_MIN * Math.max(halves[0], halves[1]);
    }

    /** Returns whether at least half of the canaries no longer have values, while the baseline has them without gaps. */
    boolean hasStalled(GuardEvidence.Levels levels, long pointMillis) {
        if (levels.baselineAfter().isEmpty() || knownShare(levels.baselineAfter()) < STEADY_SHARE) return false;
        boolean history = knownShare(levels.baselineBefore()) > 0;
        int silent = (int) Math.max(SILENT_POINTS_MIN, SILENT_MILLIS / pointMillis) * (history ? 1 : 2);
        int stalled = 0;
        for (int i = 0; i < levels.canaryAfter().size(); i++) {
            double[] after = levels.canaryAfter().get(i);
            boolean wasSteady = !history || knownAtEnd(levels.canaryBefore().get(i), STEADY_POINTS) == STEADY_POINTS;
            if (wasSteady && after.length >= silent && knownAtEnd(after, silent) == 0) stalled++;
        }
        return stalled > 0 && stalled * 2 >= levels.canaryAfter().size();
    }

    private static int knownAtEnd(double[] points, int count) {
        return Points.known(Arrays.copyOfRange(points, Math.max(0, points.length - count), points.length)).length;
    }

    private static double knownShare(List<double[]> instances) {
        return instances.stream()
                .flatMapToDouble(Arrays::stream)
                .map(each -> Double.isNaN(each) ? 0 : 1)
                .average()
                .orElse(0);
    }
}
