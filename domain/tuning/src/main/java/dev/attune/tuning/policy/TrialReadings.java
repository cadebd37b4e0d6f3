package dev.attune.tuning.policy;

import dev.attune.health.guards.GuardSpec;
import dev.attune.health.verdict.Guard;
import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Quality;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.statistic.Moments;
import dev.attune.signals.statistic.Points;
import dev.attune.tuning.decision.ClimbMemory;
import dev.attune.tuning.decision.ClimbMemory.Span;
import dev.attune.tuning.decision.ClimbTick.Measured;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the measurements of a hill climbing policy: the reward of each instance in each of the policy's windows, while
 * some instances run the candidate and the others the incumbent. Each instance is compared with its own earlier mean,
 * taken from periods without a trial. A view of the store. Not thread-safe.
 *
 * <pre>
 * D_t = mean over candidates (y_it - own mean before) - mean over the others (y_jt - own mean before)
 * difference = mean of D_t over the windows - median of D_t before, using log(y) if all y are positive
 * error      = sqrt(v n / (n - 2) (1 / windows + pi / 2 / n)), with n points before, where v is the largest of
 *              (1.4826 * their median absolute deviation)^2, var(D_t), and windows * var(means of blocks of
 *              that many points)
 * </pre>
 *
 * <p>A change of the load makes the groups differ briefly. Such outliers among the earlier points are clamped before
 * the block means are taken, and have little effect on the median and the deviation.
 *
 * @param store the application's metrics
 * @param facts the inputs of expressions other than metrics
 * @param trials the periods of earlier trials
 */
public record TrialReadings(SignalStore store, TuningPolicy policy, Facts facts, List<Span> trials) {
    /** How far back to search for points without a trial, and how many of them to use. */
    private static final int LOOK_BACK = 120;

    private static final int BEFORE_MAX = 30;
    /** The variance of the median of normally distributed points, relative to that of their mean. */
    private static final double MEDIAN_VARIANCE = Math.PI / 2;

    private static final double KNOWN_MIN = 0.8;
    private static final int INSTANCES_MIN = 2;
    /** The number of windows needed to evaluate the whole fleet, unless the policy has fewer. */
    private static final int FLEET_WINDOWS = 2;

    private static final double LOAD_MAX = 10;

    public TrialReadings {
        trials = List.copyOf(trials);
    }

    /**
     * Measures the incumbent before a trial, and checks that there is enough data to start one. That includes at least
     * one window since the last trial. Otherwise consecutive trials would be compared with the same few points, and
     * share their error.
     */
    public Measured measureIncumbent(ConnectedInstances fleet, long nowMillis) {
        long newest = store.steps().windowEndMillis(nowMillis);
        List<String> all = List.copyOf(fleet.cohorts().keySet());
        double reward = mean(all, policy.byClimb().maximize(), newest, nowMillis);
        double load = load(all, newest, 1, nowMillis);
        int windows = policy.byClimb().windows();
        int known = 0;
        List<Long> quiet = findUndisturbedEnds(newest);
        for (int k = 0; k < quiet.size() && known < windows; k++) if (all(all, quiet.get(k), nowMillis)) known++;
        String missing = "";
        if (all.size() < INSTANCES_MIN) missing = all.size() + " instances (expected: >= " + INSTANCES_MIN + ")";
        else if (Double.isNaN(reward)) missing = "reward: too few instances have it";
        else if (known < windows) missing = known + " of " + windows + " windows before a trial are known";
        else if (quiet.get(0) != newest) missing = "no window since the last trial has been measured";
        return new Measured(reward, Double.NaN, Double.NaN, 0, load, Double.NaN, missing, "");
    }

    /**
     * Measures a running trial in the windows that are complete. Until all are, the result reports missing data.
     *
     * @param fleet the trial group as canaries, and the other instances as baseline
     * @param begunMillis when the trial began
     * @param appliedMillis when the whole trial group had the value
     */
    public Measured trying(ConnectedInstances fleet, long begunMillis, long appliedMillis, long nowMillis) {
        int windows = policy.byClimb().windows();
        long point = policy.pointMillis();
        long start = store.steps().roundUp(appliedMillis + policy.settleMillis());
        long seen = store.steps().windowEndMillis(nowMillis);
        List<Long> after = new ArrayList<>();
        for (int k = 1; k <= windows && start + k * point <= seen; k++) after.add(start + k * point);
        String some = after.size() + " of " + windows + " windows have been measured";
        if (after.isEmpty()) return Measured.nothing(some);
        List<Long> before = findUndisturbedEnds(store.steps().roundDown(begunMillis));
        before = before.subList(0, Math.min(BEFORE_MAX, before.size()));
        List<String> candidates = on(fleet, ComparisonSide.CANARY);
        List<String> others = on(fleet, ComparisonSide.BASELINE);
        Sides sides = new Sides(
                points(candidates, before, nowMillis),
                points(others, before, nowMillis),
                points(candidates, after, nowMillis),
                points(others, after, nowMillis));
        double[] now = Points.known(sides.difference(false));
        double[] then = Points.known(sides.difference(true));
        double reward = sides.rewardOfOthers();
        double load = load(others, seen, after.size(), nowMillis);
        double candidateLoad = load(candidates, seen, after.size(), nowMillis);
        String missing = "";
        if (candidates.isEmpty() || others.isEmpty()) missing = "one of the groups is empty";
        else if (now.length < Math.max(1, KNOWN_MIN * after.size()))
            missing = now.length + " of " + after.size() + " windows are known of both groups";
        else if (then.length < Math.min(windows, 2)) missing = "too little is known of the time before";
        double difference = Double.NaN;
        double error = Double.NaN;
        if (missing.isEmpty()) {
            difference = sides.relative(Moments.mean(now) - Moments.median(then));
            error = sides.scaled(error(then, now));
            if (after.size() < windows) missing = some;
        }
        String taken = difference > error ? findLossOfOthers(others, before, after, nowMillis) : "";
        return new Measured(reward, difference, error, now.length, load, candidateLoad, missing, taken);
    }

    /**
     * Returns why the candidates' lead is no win; empty if it may be one. On a shared database, a larger pool takes capacity from the
     * other instances, so it leads although the fleet gains nothing.
     */
    private String findLossOfOthers(List<String> others, List<Long> before, List<Long> after, long nowMillis) {
        if (after.size() < Math.min(FLEET_WINDOWS, policy.byClimb().windows())) return "";
        RewardShift shift = shift(others, before, after, nowMillis);
        if (!shift.hasFallen()) return "";
        return String.format(
                Locale.ROOT,
                "its lead is no win: the reward of the other instances fell by %.1f %%",
                -shift.change() * 100);
    }

    /**
     * After a win: returns how the whole fleet's reward has changed against the time before the last trial; empty while that is
     * still being measured.
     *
     * @param adoptedMillis when all instances got the value
     */
    public Optional<RewardShift> adopted(ConnectedInstances fleet, long adoptedMillis, long nowMillis) {
        long start = store.steps().roundUp(adoptedMillis + policy.settleMillis());
        List<Long> after = new ArrayList<>();
        for (int k = 1; k <= Math.min(FLEET_WINDOWS, policy.byClimb().windows()); k++)
            after.add(start + k * policy.pointMillis());
        if (after.get(after.size() - 1) > store.steps().windowEndMillis(nowMillis)) return Optional.empty();
        long begun =
                trials.isEmpty() ? adoptedMillis : trials.get(trials.size() - 1).fromMillis();
        List<Long> before = findUndisturbedEnds(store.steps().roundDown(begun));
        return Optional.of(shift(
                List.copyOf(fleet.cohorts().keySet()),
                before.subList(0, Math.min(BEFORE_MAX, before.size())),
                after,
                nowMillis));
    }

    private RewardShift shift(List<String> instances, List<Long> before, List<Long> after, long nowMillis) {
        return RewardShift.measure(
                end -> mean(instances, policy.byClimb().maximize(), end, nowMillis),
                before,
                after,
                policy.pointMillis());
    }

    private static double error(double[] before, double[] after) {
        double spread = Moments.MAD_TO_SIGMA * Moments.medianAbsoluteDeviation(before);
        double[] usual = Points.clampOutliers(before, before, 0);
        double blocks = after.length * Moments.variance(Moments.blockMeans(usual, after.length));
        double v = Math.max(Math.max(spread * spread, Moments.variance(after)), blocks);
        // With few points the spread is uncertain, so this applies the variance of Student's t-distribution.
        v *= before.length / Math.max(1.0, before.length - 2.0);
        return StrictMath.sqrt(v / after.length + MEDIAN_VARIANCE * v / before.length);
    }

    /** Returns the ends of the windows up to {@code endMillis} that no trial affected, newest first. */
    private List<Long> findUndisturbedEnds(long endMillis) {
        long point = policy.pointMillis();
        // If the list of trials is full, there may have been others before its oldest entry.
        long since = trials.size() < ClimbMemory.TRIALS_MAX
                ? Long.MIN_VALUE
                : trials.get(0).fromMillis();
        List<Long> ends = new ArrayList<>();
        for (int k = 0; k < LOOK_BACK; k++) {
            long end = endMillis - k * point;
            if (end - point < since) break;
            boolean disturbed = false;
            for (Span each : trials)
                disturbed |= end > each.fromMillis() && end - point < each.toMillis() + policy.settleMillis();
            if (!disturbed) ends.add(end);
        }
        return ends;
    }

    private static List<String> on(ConnectedInstances fleet, ComparisonSide side) {
        return fleet.cohorts().entrySet().stream()
                .filter(each -> each.getValue() == side)
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean all(List<String> instances, long end, long nowMillis) {
        int known = 0;
        for (String each : instances)
            if (!Double.isNaN(value(policy.byClimb().maximize(), each, end, nowMillis))) known++;
        return known >= KNOWN_MIN * instances.size();
    }

    private List<double[]> points(List<String> instances, List<Long> ends, long nowMillis) {
        List<double[]> points = new ArrayList<>();
        for (String each : instances)
            points.add(ends.stream()
                    .mapToDouble(end -> value(policy.byClimb().maximize(), each, end, nowMillis))
                    .toArray());
        return points;
    }

    private double mean(List<String> instances, Expression expression, long end, long nowMillis) {
        double[] known = Points.known(instances.stream()
                .mapToDouble(each -> value(expression, each, end, nowMillis))
                .toArray());
        return known.length < KNOWN_MIN * instances.size() ? Double.NaN : Moments.mean(known);
    }

    /** Returns how close the tightest guard is to its limit, averaged over instances and windows; 1 at the limit. */
    private double load(List<String> instances, long end, int windows, long nowMillis) {
        double tightest = Double.NaN;
        for (GuardSpec each : policy.guards()) {
            if (!(each instanceof GuardSpec.Level level) || !(level.guard().limit() > 0)) continue;
            double[] values = new double[windows];
            for (int k = 0; k < windows; k++)
                values[k] = mean(instances, level.expression(), end - k * policy.pointMillis(), nowMillis);
            double value = Moments.mean(Points.known(values));
            double limit = level.guard().limit();
            double load = level.guard().worse() == Guard.Worse.UP ? value / limit : limit / Math.max(1e-9, value);
            if (!Double.isNaN(load) && !(tightest >= load)) tightest = Math.max(0, Math.min(LOAD_MAX, load));
        }
        return tightest;
    }

    private double value(Expression expression, String instance, long endMillis, long nowMillis) {
        Quality alone = new Quality(policy.rhythm().quality().coverageMin(), 1);
        ConnectedInstances one = ConnectedInstances.of(List.of(instance));
        // Windows lag one step behind the query time.
        SignalQuery query = new SignalQuery(
                store, one, alone, Math.min(nowMillis, store.steps().evaluationMillis(endMillis)));
        Evaluation evaluation = expression.evaluate(query, facts);
        return evaluation.isMissing() ? Double.NaN : evaluation.value();
    }

    /** The rewards of both groups, before and during the trial. */
    private record Sides(
            List<double[]> candidatesBefore,
            List<double[]> othersBefore,
            List<double[]> candidates,
            List<double[]> others) {
        /** Returns whether all rewards are positive, so that ratios are meaningful. */
        boolean positive() {
            for (List<double[]> each : List.of(candidatesBefore, othersBefore, candidates, others))
                for (double[] points : each) for (double value : points) if (value <= 0) return false;
            return true;
        }

        double[] difference(boolean before) {
            List<double[]> own = scale(candidatesBefore);
            List<double[]> theirs = scale(othersBefore);
            return Points.difference(
                    Points.centredMean(own, before ? own : scale(candidates)),
                    Points.centredMean(theirs, before ? theirs : scale(others)));
        }

        private List<double[]> scale(List<double[]> points) {
            return positive() ? points.stream().map(Points::logarithms).toList() : points;
        }

        double relative(double difference) {
            return positive() ? StrictMath.expm1(difference) : scaled(difference);
        }

        double scaled(double difference) {
            if (positive()) return difference;
            double size = Math.max(Math.abs(mean(candidates)), Math.abs(mean(others)));
            return size == 0 ? 0 : difference / size;
        }

        double rewardOfOthers() {
            return mean(others);
        }

        private static double mean(List<double[]> points) {
            return Moments.mean(Points.known(points.stream()
                    .flatMapToDouble(java.util.stream.DoubleStream::of)
                    .toArray()));
        }
    }
}
