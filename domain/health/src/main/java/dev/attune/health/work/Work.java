package dev.attune.health.work;

/**
 * Counts of requests by their {@link WorkOutcome}.
 *
 * @param seconds the total duration of the {@linkplain #timed timed} ones
 */
public record Work(
        double done,
        double redirected,
        double refused,
        double unavailable,
        double failed,
        double abandoned,
        double unknown,
        double seconds)
        implements PackedTable.Row {
    public static final Work NONE = new Work(0, 0, 0, 0, 0, 0, 0, 0);

    /** Returns requests with one outcome. */
    public static Work of(WorkOutcome outcome, double count, double seconds) {
        double[] figures = NONE.toArray();
        figures[outcome.ordinal()] = count;
        if (outcome.isTimed()) figures[figures.length - 1] = seconds;
        return of(figures);
    }

    /** Reads {@link #toArray}. */
    public static Work of(double[] figures) {
        return new Work(figures[0], figures[1], figures[2], figures[3], figures[4], figures[5], figures[6], figures[7]);
    }

    @Override
    public double[] toArray() {
        return new double[] {done, redirected, refused, unavailable, failed, abandoned, unknown, seconds};
    }

    public Work plus(Work other) {
        return new Work(
                done + other.done,
                redirected + other.redirected,
                refused + other.refused,
                unavailable + other.unavailable,
                failed + other.failed,
                abandoned + other.abandoned,
                unknown + other.unknown,
                seconds + other.seconds);
    }

    /** Returns the work without a part of it. */
    public Work minus(Work part) {
        double[] figures = toArray();
        double[] removed = part.toArray();
        for (int i = 0; i < figures.length; i++) figures[i] = Math.max(0, figures[i] - removed[i]);
        return of(figures);
    }

    public double all() {
        return served() + refused + errors() + abandoned + unknown;
    }

    /** Returns the unavailable and the failed ones. */
    public double errors() {
        return unavailable + failed;
    }

    /** Returns the done and the redirected ones. */
    public double served() {
        return done + redirected;
    }

    /** Returns the successes of one operation. A redirect is the success of one that usually redirects, as after a form. */
    public double countSuccesses(Work usual) {
        return usual.redirected > usual.done ? served() : done;
    }

    /** Returns the requests whose durations count. */
    public double timed() {
        return done + abandoned + unknown;
    }

    /** Returns NaN without a {@linkplain #timed timed} request. */
    public double meanSeconds() {
        return seconds / timed();
    }
}
