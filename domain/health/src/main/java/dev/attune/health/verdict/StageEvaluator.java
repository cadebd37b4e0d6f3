package dev.attune.health.verdict;

import dev.attune.signals.statistic.GroupShift;
import dev.attune.signals.statistic.Moments;
import dev.attune.signals.statistic.Points;
import dev.attune.signals.statistic.SequentialShift;
import dev.attune.signals.statistic.SuddenShift;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Evaluates a stage of a guarded rollout: fast failures first, then every metric. It compares instances rather than
 * requests, so that normal differences between instances are not mistaken for a regression. A pure function that may be
 * called any number of times.
 *
 * @param alpha the probability of rolling back a good change, over all critical metrics and checks
 * @param timeMillisMin how long a stage is monitored before it can pass
 * @param pointsMin the number of points with which a guard passes although its confidence bounds still exceed the
 *     margin, if nothing indicates a regression
 */
public record StageEvaluator(double alpha, long timeMillisMin, int pointsMin) {
    /** Rolls back at most 1% of good changes, and needs three minutes and twelve points. */
    public static final StageEvaluator DEFAULT = new StageEvaluator(0.01, 180_000, 12);

    // Healthy instances are assumed to differ by at least 5%.
    private static final double INSTANCE_SPREAD_MIN = 0.05;
    // The 0.999 quantile of chi-squared with one degree of freedom.
    private static final double CHI_SQUARED_LIMIT = 10.828;

    public StageEvaluator {
        if (!(alpha > 0 && alpha < 1)) throw new IllegalArgumentException("alpha: " + alpha + " (expected: 0..1)");
        if (timeMillisMin < 0)
            throw new IllegalArgumentException("timeMillisMin: " + timeMillisMin + " (expected: >= 0)");
        if (pointsMin < 1) throw new IllegalArgumentException("pointsMin: " + pointsMin + " (expected: >= 1)");
    }

    public StageVerdict evaluate(StageEvidence evidence) {
        String fast = fastFailure(evidence);
        if (!fast.isEmpty()) return new StageVerdict(Verdict.FAST_FAIL, fast, tiles(evidence));
        StageEvidence.Canaries canaries = evidence.canaries();
        double missing = canaries.planned() - canaries.acknowledged();
        if (missing * missing / canaries.planned() > CHI_SQUARED_LIMIT) {
            String why = canaries.acknowledged() + " of " + canaries.planned() + " canaries applied the release";
            return new StageVerdict(Verdict.INVALID, why, tiles(evidence));
        }
        List<GuardVerdict> tiles = tiles(evidence);
        if (!evidence.changedBeside().isEmpty()) {
            String why = "changed at the same time: " + evidence.changedBeside();
            return new StageVerdict(Verdict.CONFOUNDED, why, tiles);
        }
        return worst(evidence, tiles);
    }

    private StageVerdict worst(StageEvidence evidence, List<GuardVerdict> tiles) {
        Verdict verdict = Verdict.OK;
        String reason = "no guard found a problem";
        for (int i = 0; i < tiles.size(); i++) {
            GuardVerdict tile = tiles.get(i);
            if (!evidence.guards().get(i).guard().critical() || tile.verdict().compareTo(verdict) <= 0) continue;
            verdict = tile.verdict();
            reason = tile.guard() + ": " + tile.reason();
        }
        if (verdict == Verdict.OK && evidence.elapsedMillis() < timeMillisMin) {
            return new StageVerdict(
                    Verdict.INCONCLUSIVE, "watched for less than " + timeMillisMin / 1000 + " s", tiles);
        }
        return new StageVerdict(verdict, reason, tiles);
    }

    /** Returns the reason of a failure that needs no statistical test; empty if there is none. */
    private static String fastFailure(StageEvidence evidence) {
        StageEvidence.Canaries canaries = evidence.canaries();
        if (canaries.rejected() > 0) return canaries.rejected() + " canaries rejected the release";
        if (canaries.lost() * 2 >= canaries.planned())
            return canaries.lost() + " of " + canaries.planned() + " canaries were lost";
        for (StageEvidence.NewError each : evidence.newErrors()) {
            if (each.fails())
                return "new error on canaries only: template " + each.template() + ", " + each.canaryLines() + " lines";
        }
        for (GuardEvidence each : evidence.guards()) {
            String broken = broken(each);
            if (!broken.isEmpty()) return broken;
        }
        return "";
    }

    /** Returns a message if the canaries' latest mean value or event rate is past the absolute limit; else empty. */
    private static String broken(GuardEvidence evidence) {
        Guard guard = evidence.guard();
        if (Double.isNaN(guard.limit())) return "";
        double value = Double.NaN;
        if (evidence instanceof GuardEvidence.Levels levels) {
            double sum = 0;
            int known = 0;
            for (double[] points : levels.canaryAfter()) {
                double[] values = Points.known(points);
                if (values.length == 0) continue;
                sum += values[values.length - 1];
                known++;
            }
            if (known > 0) value = sum / known;
        } else if (evidence instanceof GuardEvidence.Counts counts) {
            value = counts.canary().after().sum().rate();
        }
        if (!guard.breaks(value)) return "";
        return guard.name() + ": " + value + " is past the limit of " + guard.limit();
    }

    private List<GuardVerdict> tiles(StageEvidence evidence) {
        long critical = evidence.guards().stream()
                .filter(each -> each.guard().critical())
                .count();
        // The Bonferroni correction keeps the total false alarm rate of the critical metrics within alpha.
        double each = alpha / Math.max(1, critical);
        List<GuardVerdict> tiles = new ArrayList<>();
        for (GuardEvidence guard : evidence.guards()) {
            tiles.add(
                    guard instanceof GuardEvidence.Levels levels
                            ? levels(withoutPastIncidents(levels), each, evidence.elapsedMillis())
                            : new CountComparison((GuardEvidence.Counts) guard).evaluate(each));
        }
        return tiles;
    }

    private static GuardEvidence.Levels withoutPastIncidents(GuardEvidence.Levels levels) {
        Guard guard = levels.guard();
        return new GuardEvidence.Levels(
                guard,
                levels.covered(),
                levels.gap(),
                levels.canaryBefore().stream()
                        .map(each -> PastIncidents.remove(guard, each, SequentialShift.POINTS_MIN))
                        .toList(),
                levels.baselineBefore().stream()
                        .map(each -> PastIncidents.remove(guard, each, SequentialShift.POINTS_MIN))
                        .toList(),
                levels.canaryAfter(),
                levels.baselineAfter());
    }

    private static String describeMean(List<double[]> group) {
        return GroupFigures.format(
                Moments.mean(Points.known(
                        group.stream().flatMapToDouble(Arrays::stream).toArray())),
                "");
    }

    /** Returns the difference between the groups at each point before the change. */
    private static double[] differenceBefore(GuardEvidence.Levels levels) {
        List<double[]> canary = scaled(levels.guard(), levels.canaryBefore());
        List<double[]> baseline = scaled(levels.guard(), levels.baselineBefore());
        return Points.difference(Points.centredMean(canary, canary), Points.centredMean(baseline, baseline));
    }

    private static SequentialShift testWithoutHistory(GuardEvidence.Levels levels, double level) {
        Guard guard = levels.guard();
        return GroupShift.test(
                scaled(guard, levels.canaryAfter()),
                scaled(guard, levels.baselineAfter()),
                guard.scale() == Guard.Scale.RATIO ? INSTANCE_SPREAD_MIN : guard.allowed() / 2,
                guard.allowed(),
                level);
    }

    private static SequentialShift testWithHistory(GuardEvidence.Levels levels, double[] before, double level) {
        Guard guard = levels.guard();
        List<double[]> canaryBefore = scaled(guard, levels.canaryBefore());
        List<double[]> baselineBefore = scaled(guard, levels.baselineBefore());
        double[] after = Points.difference(
                Points.centredMean(canaryBefore, scaled(guard, levels.canaryAfter())),
                Points.centredMean(baselineBefore, scaled(guard, levels.baselineAfter())));
        // Limits outliers so that one of them cannot push the minimum number of points beyond the margin.
        double nearest = SequentialShift.POINTS_MIN * guard.allowed();
        double[] pre = Points.clampOutliers(before, before, nearest);
        double[] post = Points.clampOutliers(before, after, nearest);
        // Either test may detect the shift, so each gets half of the significance level.
        SequentialShift shift = SequentialShift.test(pre, post, guard.allowed(), level / 2);
        SequentialShift sudden = SuddenShift.test(pre, post, levels.gap(), guard.allowed(), level / 2);
        return sudden.regression() && !shift.regression() ? sudden : shift;
    }

    private GuardVerdict levels(GuardEvidence.Levels levels, double level, long elapsedMillis) {
        Guard guard = levels.guard();
        double[] before = differenceBefore(levels);
        boolean noHistory = GroupShift.isNeeded(before);
        SequentialShift shift = noHistory ? testWithoutHistory(levels, level) : testWithHistory(levels, before, level);
        Verdict verdict = Verdict.OK;
        String reason = "within the margin";
        if (shift.regression()) {
            verdict = Verdict.REGRESSION;
            reason = "worse by more than the margin";
        } else if (!levels.covered()) {
            verdict = Verdict.INCONCLUSIVE;
            reason = "there is not enough data";
        } else if (shift.upper() >= guard.allowed()
                && (shift.points() < pointsMin || elapsedMillis < timeMillisMin || shift.shift() > guard.allowed())) {
            // A metric that looks worse without proof stays inconclusive. It never passes just because time runs out.
            verdict = Verdict.INCONCLUSIVE;
            reason = "may be worse than the margin allows";
        }
        if (noHistory) reason += " (compared without data from before the release)";
        reason = GroupFigures.append(
                reason, describeMean(levels.canaryAfter()), describeMean(levels.baselineAfter()), true);
        int sign = guard.worse().sign();
        double low = change(guard, sign > 0 ? shift.lower() : -shift.upper());
        double high = change(guard, sign > 0 ? shift.upper() : -shift.lower());
        double change = shift.points() == 0 ? Double.NaN : change(guard, sign * shift.shift());
        return new GuardVerdict(
                guard.name(), verdict, change, low, high, shift.logLikelihoodRatio(), shift.points(), reason);
    }

    /** Transforms points to the comparison scale, on which larger is worse. */
    private static List<double[]> scaled(Guard guard, List<double[]> points) {
        List<double[]> scaled = new ArrayList<>();
        for (double[] each : points) {
            double[] values = guard.scale() == Guard.Scale.RATIO ? Points.logarithms(each) : each.clone();
            if (guard.worse() == Guard.Worse.DOWN) for (int t = 0; t < values.length; t++) values[t] = -values[t];
            scaled.add(values);
        }
        return scaled;
    }

    private static double change(Guard guard, double shift) {
        return guard.scale() == Guard.Scale.RATIO ? StrictMath.expm1(shift) : shift;
    }
}
