package dev.attune.health.verdict;

import dev.attune.signals.statistic.CountSeries;
import dev.attune.signals.statistic.CountSeries.Incident;
import dev.attune.signals.statistic.SequentialCounts;
import dev.attune.signals.statistic.SequentialCounts.Count;
import java.util.List;

/**
 * Evaluates a guard that counts events. It fails on proof that the canaries are worse, passes if they are measured within the
 * margin, and is inconclusive in between.
 *
 * <p>An incident of the baseline would hide the release's own events, so its period is left out of both groups. A short burst on
 * the canaries is a single piece of evidence, however many events it has, and delays a pass until it has not recurred.
 *
 * <p>Passing looks only at the measured counts, so a noisy past can delay a stop but cannot cause a pass. Passing whatever is not proven
 * worse would let many harmful releases through. An incident that still goes on at the release stays the reference, so that a repair
 * passes.
 */
public final class CountComparison {
    /** An incident that lasts longer is an outage. */
    private static final int BURST_STEPS = 4;

    /** For how long a burst on the canaries delays a pass. */
    private static final int RECENT_STEPS = 30;

    /** How much of a stage must be free of outages. */
    private static final int COMPARED_STEPS_MIN = 15;

    /** One event beyond the margin is always tolerated, and one more for each such exposure, up to the maximum. */
    private static final double EXPOSURE_PER_STRAY_EVENT = 250;

    private static final double STRAY_EVENTS_MAX = 3;
    private static final double STRAY_SHARE_MAX = 0.01;

    private final GuardEvidence.Counts evidence;
    private final CountSeries canary;
    private final CountSeries baseline;
    private final Count before;
    private final boolean hasBaseline;
    private final int burstPoints;
    private final List<Incident> shared;
    private final Count reference;
    private final List<Incident> bursts;

    public CountComparison(GuardEvidence.Counts evidence) {
        this.evidence = evidence;
        canary = evidence.canary().after();
        baseline = evidence.baseline().after();
        before = evidence.canary().before().sumCurrentState();
        hasBaseline = baseline.size() > 0;
        burstPoints = 1 + toPoints(BURST_STEPS);
        shared = baseline.findIncidents(estimateBaselineRate()).stream()
                .map(Incident::widen)
                .toList();
        reference = hasBaseline ? baseline.without(shared).sum() : before;
        double own = canary.estimateUsualRate();
        bursts = canary.without(shared).findIncidents(reference.rate() > own ? reference.rate() : own).stream()
                .filter(each -> each.length() <= burstPoints && !hasLastedSinceChange(each))
                .toList();
    }

    /** The history reveals an outage that fills the whole stage, unless the canaries had it too when they got the release. */
    private double estimateBaselineRate() {
        double earlier =
                Math.max(before.cautiousRate(), evidence.baseline().before().estimateUsualRate());
        double current = baseline.estimateUsualRate();
        return earlier < current ? earlier : current;
    }

    private boolean hasLastedSinceChange(Incident incident) {
        return incident.from() == 0 && incident.to() == canary.size();
    }

    /** @param alpha the probability of a false alarm over all checks */
    public GuardVerdict evaluate(double alpha) {
        Count steady = canary.without(shared).without(bursts).sum();
        double dispersion = estimateDispersion();
        int usualBursts = (hasBaseline ? shared : evidence.canary().before().findIncidents()).size();
        SequentialCounts test = test(
                steady.plus(new Count(bursts.size() * dispersion, 0)),
                reference.plus(new Count(usualBursts * dispersion, 0)),
                dispersion,
                alpha);
        if (test.regression() && isLongEnoughToFail())
            return report(Verdict.REGRESSION, "more often than the margin allows", test, shared);
        if (isWorseDespiteOutage(dispersion, alpha))
            return report(Verdict.REGRESSION, "more often than the margin allows", test, List.of());
        if (!evidence.covered() || canary.countKnown() == 0)
            return report(Verdict.INCONCLUSIVE, "there is not enough data", test, List.of());
        if (reference.exposure() == 0 && shared.isEmpty() && canary.sum().events() > 0)
            return reportWithoutReference(test);
        if (isMostlyOutage())
            return before.exposure() > 0 && !isBeyondMargin(canary.sum(), before)
                    ? report(Verdict.OK, "within the margin", test, List.of())
                    : report(
                            Verdict.INCONCLUSIVE,
                            "both groups have had an incident, which could hide harm",
                            test,
                            List.of());
        if (isBeyondMargin(steady, reference) || isRecentlyWorse())
            return report(Verdict.INCONCLUSIVE, "may be worse than the margin allows", test, shared);
        return report(Verdict.OK, describePass(), test, shared);
    }

    private SequentialCounts test(Count own, Count other, double dispersion, double alpha) {
        return SequentialCounts.test(own, other, evidence.guard().margin(), dispersion, evidence.earlier(), alpha);
    }

    /** However noisy the past was, an average point with events counts as at least one. */
    private double estimateDispersion() {
        long affected =
                canary.points().stream().filter(each -> each.events() > 0).count();
        double usual = Math.max(
                evidence.canary().before().estimateDispersion(),
                evidence.baseline().before().estimateDispersion());
        return Math.max(1, Math.min(usual, canary.sum().events() / Math.max(1, affected)));
    }

    /** One point may be an outage that the baseline has yet to report. Where bursts recur, harm must outlast one. */
    private boolean isLongEnoughToFail() {
        boolean isBursty = evidence.canary().before().findIncidents().size() > 1
                || evidence.baseline().before().findIncidents().size() > 1;
        return canary.without(shared).countKnown() >= (isBursty ? burstPoints : 2);
    }

    /** A harmful release can itself disturb the baseline, as through a shared database. */
    private boolean isWorseDespiteOutage(double dispersion, double alpha) {
        if (!isMostlyOutage() || canary.countKnown() <= burstPoints) return false;
        Count steady = canary.without(canary.findIncidents()).sum();
        return test(steady, baseline.sum(), dispersion, alpha).regression();
    }

    private boolean isMostlyOutage() {
        List<Incident> outages = shared.stream()
                .filter(each -> each.length() >= burstPoints || reference.exposure() == 0)
                .toList();
        return canary.without(outages).countKnown() < Math.min(canary.countKnown(), toPoints(COMPARED_STEPS_MIN));
    }

    private boolean isRecentlyWorse() {
        if (bursts.stream().anyMatch(each -> each.to() == canary.size())) return true;
        int recent = toPoints(RECENT_STEPS);
        // Bursts are no sign of harm if the baseline has as many.
        List<Incident> omitted = bursts.size() > shared.size() ? shared : List.of();
        return isBeyondMargin(
                canary.without(omitted).takeNewest(recent).sum(),
                hasBaseline ? baseline.without(omitted).takeNewest(recent).sum() : before);
    }

    /** Returns whether the events exceed the margin by more than both stray events and one standard deviation. */
    private boolean isBeyondMargin(Count own, Count other) {
        double allowed = (1 + evidence.guard().margin()) * other.rate() * own.exposure();
        double stray = Math.min(STRAY_EVENTS_MAX, 1 + own.exposure() / EXPOSURE_PER_STRAY_EVENT);
        // The error of a small reference is scaled up with it.
        double scale = Math.max(1, own.exposure() / other.exposure());
        stray = Math.max(stray, Math.min(stray * scale, STRAY_SHARE_MAX * own.exposure()));
        return own.events() - allowed > Math.max(stray, StrictMath.sqrt(allowed * scale));
    }

    private String describePass() {
        if (!(canary.without(shared).sum().rate() > (1 + evidence.guard().margin()) * reference.rate()))
            return "within the margin";
        return bursts.isEmpty() ? "too few events to matter" : "within the margin, apart from a short burst";
    }

    private GuardVerdict reportWithoutReference(SequentialCounts test) {
        boolean limited = !Double.isNaN(evidence.guard().limit());
        String reason = (limited ? "within the limit" : "events occurred and the guard has no limit")
                + "; there is no baseline and no history to compare with";
        return report(limited ? Verdict.OK : Verdict.INCONCLUSIVE, reason, test, List.of());
    }

    private GuardVerdict report(Verdict verdict, String finding, SequentialCounts test, List<Incident> omitted) {
        Count own = canary.without(omitted).sum();
        Count other = hasBaseline ? baseline.without(omitted).sum() : before;
        String reason = GroupFigures.append(finding, describe(own), describe(other), hasBaseline);
        if (mayPredateChange(canary.without(omitted)))
            reason += "; the canaries' events are all in their first report, and may predate the change";
        return new GuardVerdict(
                evidence.guard().name(),
                verdict,
                own.rate() / other.rate() - 1,
                Double.NaN,
                Double.NaN,
                test.logLikelihoodRatio(),
                (int) own.events(),
                omitted.isEmpty() ? reason : reason + ", not counting the time of the baseline's incidents");
    }

    /** A report covers the time since the previous one, so the first includes events of the old release. */
    private boolean mayPredateChange(CountSeries own) {
        double events = own.sum().events();
        return hasBaseline
                && events > 0
                && before.rate() > own.sum().rate()
                && own.points().get(0).events() == events;
    }

    private static String describe(Count count) {
        return count.exposure() == 0 ? "" : Math.round(count.events()) + " in " + Math.round(count.exposure());
    }

    private int toPoints(int steps) {
        return -Math.floorDiv(-steps, evidence.stepsPerPoint());
    }
}
