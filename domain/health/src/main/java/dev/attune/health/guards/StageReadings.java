package dev.attune.health.guards;

import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.GuardEvidence;
import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Quality;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.Steps;
import dev.attune.signals.statistic.Points;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads the evidence for a stage's guards: for each compared instance, its values before and after the change, and its
 * event counts. The history comes from the store, so a stage can start immediately. Periods of earlier rollouts are
 * left out. A view of the store. Not thread-safe.
 *
 * @param store the application's metrics
 * @param fleet the side of each instance
 * @param facts the inputs of expressions other than metrics
 * @param change when the canaries got the new release
 * @param pointMillis the interval between points; ideally at least the longest window of the expressions
 * @param disturbances when other changes ran on some of the instances
 */
public record StageReadings(
        SignalStore store,
        ConnectedInstances fleet,
        Facts facts,
        Change change,
        long pointMillis,
        Disturbances disturbances) {
    /** The number of points that are read from before the change. */
    public static final int POINTS_BEFORE = 60;

    /** How far back to search for undisturbed points, in points. */
    private static final int REACH = 3 * POINTS_BEFORE;

    private static final int POINTS_AFTER_MAX = 360;

    private static final double KNOWN_MIN = 0.8;

    /** An instance with fewer points before the change counts as young. */
    private static final int POINTS_KNOWN_MIN = 24;

    private static final int YOUNG_STEPS = 30;

    /** Steps after the start of an instance that are ignored as warm-up. */
    public static final int STARTING_STEPS = 6;

    public StageReadings {
        if (pointMillis < store.steps().millis())
            throw new IllegalArgumentException("pointMillis: " + pointMillis + " (expected: >= "
                    + store.steps().millis() + ")");
    }

    /**
     * When the canaries got the release, in epoch milliseconds.
     *
     * @param begunMillis before this time, none of them had it
     * @param settledMillis from this time on, all of them had it
     * @param calmMillis from this time on, an earlier release that was rolled back no longer affects the instances; 0
     *     if there was none
     */
    public record Change(long begunMillis, long settledMillis, long calmMillis) {
        /** A longer window would leave the canaries unchecked for too long. */
        private static final long LOOK_BACK_MILLIS_MAX = 300_000;

        public Change(long begunMillis, long settledMillis) {
            this(begunMillis, settledMillis, 0);
        }

        /** Returns the change as a guard sees it: settled only when its windows no longer show a rolled-back release. */
        Change seenBy(GuardSpec guard, Steps steps) {
            long clean = calmMillis + Math.min(LOOK_BACK_MILLIS_MAX, StageAnalysis.lookBackMillis(guard, steps));
            return new Change(begunMillis, Math.max(settledMillis, clean), calmMillis);
        }

        public Change {
            if (begunMillis > settledMillis)
                throw new IllegalArgumentException(
                        "begunMillis: " + begunMillis + " (expected: <= " + settledMillis + ")");
        }

        /** Returns the start of the first full step after the change. */
        public long afterMillis(Steps steps) {
            return steps.roundUp(settledMillis);
        }

        /**
         * Returns the end of the history. It is one step early because of clock skew: a single bad sample in the
         * history would look like noise, and hide the regression.
         */
        public long beforeMillis(Steps steps) {
            return steps.roundDown(begunMillis) - steps.millis();
        }
    }

    /**
     * Returns the window ends of the points before a change, oldest first. These are the newest {@value #POINTS_BEFORE}
     * undisturbed points, or fewer if three times that range does not contain enough.
     *
     * @param newestMillis the latest time at which a window may end
     */
    public static long[] endsBefore(long newestMillis, long pointMillis, Disturbances disturbances) {
        long[] ends = new long[POINTS_BEFORE];
        int found = 0;
        for (int k = 0; k < REACH && found < POINTS_BEFORE; k++) {
            long end = newestMillis - k * pointMillis;
            if (!disturbances.overlaps(end - pointMillis, end)) ends[POINTS_BEFORE - ++found] = end;
        }
        return Arrays.copyOfRange(ends, POINTS_BEFORE - found, POINTS_BEFORE);
    }

    /**
     * Returns an instance's points before a change, with those of its warm-up set to NaN if it started in that period.
     * They are not representative, because caches are empty and code is not compiled yet.
     *
     * @param points oldest first; NaN for an unknown point
     */
    public static double[] withoutStart(double[] points, long pointMillis, Steps steps) {
        double[] settled = points.clone();
        int first = 0;
        while (first < points.length && Double.isNaN(points[first])) first++;
        if (first == 0) return settled;
        long end = Math.min(points.length, first - Math.floorDiv(-steps.times(STARTING_STEPS), pointMillis));
        for (int k = first; k < end; k++) settled[k] = Double.NaN;
        return settled;
    }

    /**
     * Returns the evidence for a guard with an expression or counts; empty for other guards.
     *
     * @param earlier the evidence that earlier stages left for a counting guard
     */
    public Optional<GuardEvidence> read(GuardSpec spec, double earlier, long nowMillis) {
        if (spec instanceof GuardSpec.Level level)
            return Optional.of(levels(level.guard(), level.expression(), nowMillis));
        if (spec instanceof GuardSpec.Events events) return Optional.of(events(events, earlier, nowMillis));
        return Optional.empty();
    }

    private GuardEvidence levels(Guard guard, Expression expression, long nowMillis) {
        long start = change.afterMillis(store.steps());
        long observedMillis = store.steps().windowEndMillis(nowMillis) - start;
        int after = (int) Math.max(0, Math.min(POINTS_AFTER_MAX, Math.floorDiv(observedMillis, pointMillis)));
        List<InstanceLevels> all = new ArrayList<>();
        long[] ends = endsBefore(change.beforeMillis(store.steps()), pointMillis, disturbances);
        for (Map.Entry<String, ComparisonSide> each : fleet.cohorts().entrySet()) {
            if (each.getValue() == ComparisonSide.OTHER) continue;
            SignalQuery alone = query(nowMillis).onInstance(each.getKey());
            double[] known = new double[ends.length];
            for (int k = 0; k < known.length; k++) known[k] = value(expression, alone.at(queryMillis(ends[k])));
            double[] before = withoutStart(known, pointMillis, store.steps());
            double[] since = new double[after];
            for (int k = 0; k < after; k++)
                since[k] = value(expression, alone.at(queryMillis(start + (k + 1) * pointMillis)));
            boolean isYoung = Points.known(before).length < POINTS_KNOWN_MIN;
            all.add(new InstanceLevels(each.getValue() == ComparisonSide.CANARY, isYoung, before, since));
        }
        List<InstanceLevels> kept = withoutYoung(all);
        List<InstanceLevels> measured = kept.stream()
                .filter(each -> Points.known(each.since).length >= KNOWN_MIN * after)
                .toList();
        double gap = ends.length == 0 ? 1 : (double) (start + pointMillis - ends[ends.length - 1]) / pointMillis;
        return new GuardEvidence.Levels(
                guard,
                after > 0
                        && !kept.isEmpty()
                        && covers(measured, true, count(kept, InstanceData::isCanary))
                        && covers(measured, false, count(kept, each -> !each.isCanary())),
                gap,
                series(kept, true, InstanceLevels::before),
                series(kept, false, InstanceLevels::before),
                series(kept, true, InstanceLevels::since),
                series(kept, false, InstanceLevels::since));
    }

    /** The measurements of one compared instance. */
    private interface InstanceData {
        boolean isCanary();

        /**
         * Returns whether the instance is too new to compare. The first minutes of a process are not representative.
         */
        boolean isYoung();
    }

    private record InstanceLevels(boolean isCanary, boolean isYoung, double[] before, double[] since)
            implements InstanceData {}

    private record InstanceEvents(String id, boolean isCanary, boolean isYoung) implements InstanceData {}

    /** Returns whether half of a side has data. With autoscaling, the others have left or have only just started. */
    private static boolean covers(List<? extends InstanceData> measured, boolean canary, long all) {
        return 2 * count(measured, each -> each.isCanary() == canary) >= all;
    }

    private static long count(List<? extends InstanceData> instances, Predicate<InstanceData> which) {
        return instances.stream().filter(which).count();
    }

    /** Removes the young instances from each side that also has older ones. */
    private static <T extends InstanceData> List<T> withoutYoung(List<T> all) {
        boolean canaries = all.stream().anyMatch(each -> each.isCanary() && !each.isYoung());
        boolean baseline = all.stream().anyMatch(each -> !each.isCanary() && !each.isYoung());
        return all.stream()
                .filter(each -> !each.isYoung() || !(each.isCanary() ? canaries : baseline))
                .toList();
    }

    private static List<double[]> series(
            List<InstanceLevels> all, boolean canary, Function<InstanceLevels, double[]> which) {
        return all.stream().filter(each -> each.isCanary() == canary).map(which).toList();
    }

    private double value(Expression expression, SignalQuery query) {
        Evaluation evaluation = expression.evaluate(query, facts);
        return evaluation.isMissing() ? Double.NaN : evaluation.value();
    }

    private GuardEvidence events(GuardSpec.Events spec, double earlier, long nowMillis) {
        long length = store.steps().windowEndMillis(nowMillis) - change.afterMillis(store.steps());
        EventReadings readings = new EventReadings(query(nowMillis), spec, change);
        if (length < store.steps().millis()) return readings.read(List.of(), List.of(), false, earlier);
        List<InstanceEvents> seen = new ArrayList<>();
        for (Map.Entry<String, ComparisonSide> each : fleet.cohorts().entrySet()) {
            if (each.getValue() == ComparisonSide.OTHER) continue;

            SignalQuery alone = query(nowMillis).onInstance(each.getKey());
            Selector exposure = spec.exposure();
            long window = Math.min(length, store.steps().times(SignalStore.TOTAL_STEPS_MIN));
            if (alone.increase(exposure == null ? spec.events() : exposure, window)
                    .isMissing()) continue;
            boolean isYoung = exposure != null
                    && alone.at(queryMillis(change.beforeMillis(store.steps())))
                            .increase(exposure, store.steps().times(YOUNG_STEPS))
                            .isMissing();
            seen.add(new InstanceEvents(each.getKey(), each.getValue() == ComparisonSide.CANARY, isYoung));
        }
        List<InstanceEvents> kept = withoutYoung(seen);
        boolean covered = !seen.isEmpty()
                && covers(seen, true, fleet.on(ComparisonSide.CANARY).size())
                && covers(seen, false, fleet.on(ComparisonSide.BASELINE).size());
        List<String> baseline = listIds(kept, false);
        // A baseline with little data is still the reference.
        return readings.read(
                listIds(kept, true),
                baseline.isEmpty() ? fleet.on(ComparisonSide.BASELINE) : baseline,
                covered,
                earlier);
    }

    private static List<String> listIds(List<InstanceEvents> all, boolean canary) {
        return all.stream()
                .filter(each -> each.isCanary() == canary)
                .map(InstanceEvents::id)
                .toList();
    }

    /** Returns the query time for windows that end at {@code endMillis}. Windows lag one step behind the query. */
    private long queryMillis(long endMillis) {
        return store.steps().evaluationMillis(endMillis);
    }

    private SignalQuery query(long atMillis) {
        return new SignalQuery(store, fleet, new Quality(Quality.DEFAULT.coverageMin(), 1), atMillis);
    }
}
