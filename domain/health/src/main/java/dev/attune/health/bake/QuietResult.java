package dev.attune.health.bake;

import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides the result of a write after which no harm was found. That is good news only if Attune saw the work succeed. */
final class QuietResult {
    private static final String NO_LOG = "; no log arrived, so new errors were not checked";
    private static final double MOST = 0.5;
    private static final double VISIBLE_RISE = 0.02;
    private static final double LOST_SHARE = 0.25;

    private final Reference reference;
    private final Period usual;
    private final Period after;
    private final Period end;
    private final List<String> otherTimers;
    private final OtherWorkSummary otherWork;
    private final String stoppedCalls;
    private final boolean hasLog;
    private final boolean isReporting;

    /** @param steps those since the write */
    QuietResult(Reference reference, List<Period> steps, TrafficLog log) {
        this.reference = reference;
        this.usual = reference.usual();
        this.after = Period.sum(steps);
        this.end = Period.sumNewest(steps, HarmRule.LASTING_STEPS);
        this.otherTimers = log.listOtherTimers();
        this.otherWork = new OtherWorkSummary(reference, after);
        this.stoppedCalls = Comparison.findClearest(Observed.of(List.of(end)), reference, Thresholds.STOPPED_CALLS)
                .map(each -> "; " + each.describe())
                .orElse("");
        this.hasLog = log.hasLog();
        this.isReporting = log.isReporting();
    }

    BakeVerdict decide() {
        List<String> evidence = new ArrayList<>(otherWork.listEvidence(this::explainErrors));
        Optional<String> shortage = findShortage();
        if (shortage.isEmpty())
            evidence.add(
                    0,
                    Math.round(after.total().all()) + " requests, " + describe(after.total()) + " (before: "
                            + describe(usual.total()) + ")" + explainErrors(WorkKind.REQUESTS));
        // Other work does not make up for requests that have stopped.
        boolean lacksEvidence = evidence.isEmpty() || reference.covers(Period.ALL);
        return findGap()
                .or(otherWork::findDoubt)
                .or(() -> shortage.filter(any -> lacksEvidence))
                .or(this::findDoubt)
                .map(BakeVerdict::notJudged)
                .orElseGet(() -> new BakeVerdict(
                        BakeVerdict.Result.NO_HARM_SEEN,
                        String.join("; ", evidence)
                                + stoppedCalls
                                + (!reference.longHistory()
                                        ? "; too little history to check silence and new errors"
                                        : hasLog ? "" : NO_LOG)));
    }

    /** A visible rise of the errors needs a word on why it is no harm. */
    private String explainErrors(WorkKind kind) {
        double before = Symptom.FAILS.measureShare(usual.select(kind).total());
        if (!(Symptom.FAILS.measureShare(after.select(kind).total()) >= before + VISIBLE_RISE)) return "";
        return Symptom.FAILS.measureShare(end.select(kind).total()) < before + VISIBLE_RISE
                ? "; the errors have ended, although the write stayed"
                : "; the errors were too few or too brief for a report";
    }

    /** Returns what is missing to compare the requests. */
    private Optional<String> findGap() {
        Work now = after.total();
        if (after.incomplete() || usual.incomplete())
            return Optional.of("series were dropped, because the leader's memory for metrics is full");
        // The steps before the rollback of another write are no evidence.
        if (!end.isHeard() && isReporting && after.steps() < reference.stepsPerReport())
            return Optional.of("an undo left too little of its bake time");
        if (!end.isHeard()) return Optional.of("the application has stopped reporting");
        if (after.describeUnreadable().isPresent()) return after.describeUnreadable();
        double usualFailures =
                usual.total().errors() / Math.max(1, usual.total().all());
        if (now.all() >= HarmRule.REQUESTS_MIN
                && Symptom.FAILS.measureShare(now) >= Math.min(MOST, usualFailures + HarmRule.INCIDENT_RISE))
            return Optional.of(Harm.formatShare(Symptom.FAILS.measureShare(now))
                    + " of the requests got 5xx responses, which began before the write or did not last");
        return Optional.empty();
    }

    /** Returns why there are too few requests to compare. */
    private Optional<String> findShortage() {
        Work now = after.total();
        if (!reference.covers(Period.ALL) || now.all() < HarmRule.REQUESTS_MIN)
            return Optional.of(describeFewRequests());
        // The rule for silence was off, or the requests ended too late for it.
        return Optional.of("no request completed at the end")
                .filter(any -> end.total().all() == 0);
    }

    /** Returns a sign of harm that is too weak for a report. */
    private Optional<String> findDoubt() {
        if (end.listUnready().size() > reference.latest().listUnready().size())
            return Optional.of(
                    end.listUnready().size() + " of " + end.countWithReadiness() + " instances are not ready");
        double lostShare = measureLostShare(after.total()) - measureLostShare(usual.total());
        if (lostShare >= LOST_SHARE
                && after.total().done() / after.steps()
                        < (1 - LOST_SHARE) * usual.total().done() / usual.steps())
            return Optional.of("fewer requests succeeded, and " + Harm.formatShare(measureLostShare(after.total()))
                    + " were refused, redirected or abandoned (before: "
                    + Harm.formatShare(measureLostShare(usual.total())) + ")");
        return Comparison.findClearest(Observed.of(List.of(end)), reference, Thresholds.STOPPED_ROUTE)
                .map(Harm::subject)
                .map(each -> "the requests to " + each + " have stopped, and may hang");
    }

    private static double measureLostShare(Work work) {
        return (work.refused() + work.redirected() + work.abandoned()) / work.all();
    }

    private String describeFewRequests() {
        Work before = usual.total();
        String requests = before.all() + after.total().all() > 0
                ? "too few requests: " + Math.round(before.done()) + " successful ones before the write, and "
                        + Math.round(after.total().all()) + " in all after it"
                : otherTimers.isEmpty()
                        ? "no requests were reported"
                        : "no requests were reported, only " + String.join(", ", otherTimers)
                                + " (if one of these measures its work, name it with attune metrics settings --requests or --work)";
        return requests + (!reference.longHistory() ? "" : hasLog ? "; no new error was reported" : NO_LOG);
    }

    private static String describe(Work work) {
        return Harm.formatShare(Symptom.FAILS.measureShare(work)) + " 5xx"
                + (work.timed() == 0 ? "" : ", " + Harm.formatDuration(work.meanSeconds()));
    }
}
