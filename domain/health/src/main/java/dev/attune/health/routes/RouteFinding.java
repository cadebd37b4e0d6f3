package dev.attune.health.routes;

import dev.attune.health.verdict.GroupFigures;
import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import java.util.List;

/**
 * A route, or all routes together, that does worse than its reference.
 *
 * @param proven whether neither chance nor a short burst explains it
 * @param steps how many of the latest steps the figures cover
 */
public record RouteFinding(Symptom symptom, String route, Figures figures, boolean proven, int steps) {
    /**
     * The result of one comparison: mean durations in seconds for {@link Symptom#SLOWS}, and otherwise successful responses.
     *
     * @param score the strength of the evidence in standard deviations; 0 within the margin
     * @param limit the value of {@code actual} at which the margin ends
     */
    public record Figures(double score, double actual, double expected, double limit) {
        static final Figures NONE = new Figures(0, Double.NaN, Double.NaN, Double.NaN);

        Figures withScore(double other) {
            return new Figures(other, actual, expected, limit);
        }
    }

    /** Returns the relative change, such as -1 if nothing succeeds. */
    public double change() {
        return figures.actual / figures.expected - 1;
    }

    /** Returns the finding in words, with its figures. */
    public String describe(long stepMillis) {
        String subject = route.equals(Period.ALL) ? "the requests" : "the requests to " + route;
        long seconds = Math.round(steps * stepMillis / 1_000.0);
        String counts = Math.round(figures.actual) + " succeeded in the last " + seconds + " s instead of about "
                + Math.round(figures.expected);
        return switch (symptom) {
            case FAILS -> subject + " get 5xx responses: " + counts;
            case REJECTS -> subject + " get 4xx responses: " + counts;
            case ABANDONED -> subject + " are abandoned by their clients: " + counts;
            case REDIRECTS -> subject + " are redirected: " + counts;
            case SILENT -> subject + " hang or do not arrive: " + counts;
            case DIES, UNREADY, NEW_ERROR, MULTIPLIES ->
                throw new IllegalStateException("no symptom of a route: " + symptom);
            case SLOWS ->
                subject + " took " + GroupFigures.format(1_000 * figures.actual, " ms") + " on average in the last "
                        + seconds + " s instead of " + GroupFigures.format(1_000 * figures.expected, " ms");
        };
    }

    /** Returns what was compared, for some steps: the mean duration, or the successes per instance and step. */
    public double measure(List<Period> period) {
        Period sum = Period.sum(period);
        return symptom == Symptom.SLOWS
                ? sum.get(route).meanSeconds()
                : sum.get(route).done() / sum.exposure();
    }
}
