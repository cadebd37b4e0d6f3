package dev.attune.health.verdict;

import dev.attune.signals.statistic.Ar1;
import dev.attune.signals.statistic.Cusum;
import dev.attune.signals.statistic.Points;

/**
 * Verifies a change that all instances got at once. There is no control group, so the metric is compared with its own
 * previous hour: each point, of a minute or more, with the value that its predecessor predicts. Anything else that
 * happened at the same time is attributed to the change, and reports must say so.
 */
public final class BeforeAfter {
    /** The minimum number of points before the change. */
    public static final int POINTS_MIN = 10;

    private static final int CALM_POINTS_MIN = 3;

    private BeforeAfter() {}

    /**
     * Returns the verdict of a guard.
     *
     * @param before the one-minute means of about an hour, oldest first
     * @param after the means since the change
     */
    public static GuardVerdict evaluate(Guard guard, double[] before, double[] after) {
        double[] known = Points.known(PastIncidents.remove(guard, before, 1));
        double[] since = Points.known(after);
        // An absolute limit needs no history.
        if (since.length > 0 && !Double.isNaN(guard.limit()) && guard.breaks(since[since.length - 1]))
            return GuardVerdict.of(guard, Verdict.FAST_FAIL, Double.NaN, since.length, "past the absolute limit");
        if (Points.known(before).length < POINTS_MIN || known.length < CALM_POINTS_MIN)
            return GuardVerdict.of(
                    guard,
                    Verdict.INCONCLUSIVE,
                    Double.NaN,
                    since.length,
                    "there is no control group, and too little data from before the change");
        if (since.length == 0)
            return GuardVerdict.of(guard, Verdict.INCONCLUSIVE, Double.NaN, since.length, "there is not enough data");
        Ar1 usual = Ar1.fit(known);
        double sum = 0;
        for (double each : since) sum += each;
        double change = guard.scale() == Guard.Scale.RATIO
                ? sum / since.length / usual.mean() - 1
                : sum / since.length - usual.mean();
        double[] residuals = usual.residuals(known[known.length - 1], since);
        for (int t = 0; t < residuals.length; t++) residuals[t] *= guard.worse().sign();
        boolean beyond = change * guard.worse().sign() > guard.margin();
        Verdict verdict = beyond ? Verdict.INCONCLUSIVE : Verdict.OK;
        String finding =
                (beyond ? "may be worse than the margin allows" : "within the margin") + " (there is no control group)";
        if (beyond && Cusum.STANDARD.firstAlarm(residuals) >= 0) {
            verdict = Verdict.REGRESSION;
            finding = "worse than before (there is no control group)";
        }
        String reason = GroupFigures.append(
                finding, GroupFigures.format(sum / since.length, ""), GroupFigures.format(usual.mean(), ""), false);
        return GuardVerdict.of(guard, verdict, change, since.length, reason);
    }
}
