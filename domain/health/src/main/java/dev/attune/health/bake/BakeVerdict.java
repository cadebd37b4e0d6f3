package dev.attune.health.bake;

import dev.attune.health.routes.Responses;
import java.util.List;
import java.util.Locale;

/**
 * The result of one write for one application.
 *
 * @param detail the figures, or why there are none
 */
public record BakeVerdict(Result result, String detail) {
    private static final double MOST = 0.5;

    /** The results. The names are stored. */
    public enum Result {
        BAKING,
        NO_HARM_SEEN,
        WORSE,
        NOT_JUDGED;

        /** Returns the name in the API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public static BakeVerdict notJudged(String reason) {
        return new BakeVerdict(Result.NOT_JUDGED, reason);
    }

    /** Returns this verdict with one more fact. */
    public BakeVerdict withRemark(String remark) {
        return new BakeVerdict(result, detail + "; " + remark);
    }

    /** Returns the result of a write after which no harm was found in these steps. That means little if there was little to see. */
    static BakeVerdict ofQuiet(Reference reference, List<Period> steps) {
        Responses before = reference.usual().total();
        Responses after = Period.total(steps, Period::total);
        if (reference.isTooShort())
            return notJudged("too little history before the write, as after a change of leader");
        if (steps.stream().anyMatch(Period::incomplete) || reference.usual().incomplete())
            return notJudged("series were dropped, because the leader's memory for metrics is full");
        if (steps.stream()
                .skip(Math.max(0, steps.size() - HarmRule.LASTING_STEPS))
                .noneMatch(Period::isHeard)) return notJudged("the application has stopped reporting");
        double usualFailures = before.failed() / Math.max(1, before.all());
        if (after.all() >= HarmRule.REQUESTS_MIN
                && after.failed() / after.all() >= Math.min(MOST, usualFailures + HarmRule.INCIDENT_RISE))
            return notJudged(Harm.formatShare(after.failed() / after.all())
                    + " of the requests got 5xx responses, which began before the write or did not last");
        if (!reference.covers(Period::total) || after.all() < HarmRule.REQUESTS_MIN)
            return notJudged(describeFewRequests(reference, before, after));
        // The rule for silence was off, or the requests ended too late for it.
        if (steps.stream()
                .skip(Math.max(0, steps.size() - HarmRule.LASTING_STEPS))
                .allMatch(each -> each.total().all() == 0)) return notJudged("no request completed at the end");
        return new BakeVerdict(
                Result.NO_HARM_SEEN,
                Math.round(after.all()) + " requests, " + describe(after) + " (before: " + describe(before) + ")"
                        + (reference.longHistory() ? "" : "; too little history to check silence and new errors"));
    }

    private static String describeFewRequests(Reference reference, Responses before, Responses after) {
        String requests = before.all() + after.all() == 0
                ? "no requests were reported"
                : "too few requests: " + Math.round(before.succeeded()) + " successful ones before the write, and "
                        + Math.round(after.all()) + " in all after it";
        return requests + (reference.longHistory() ? "; no new error was reported" : "");
    }

    private static String describe(Responses responses) {
        return Harm.formatShare(responses.failed() / responses.all()) + " 5xx"
                + (responses.timed() == 0 ? "" : ", " + Harm.formatDuration(responses.meanSeconds()));
    }
}
