package dev.attune.health.verdict;

import dev.attune.signals.statistic.Moments;
import dev.attune.signals.statistic.Points;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Removes incidents that have ended from the history of a metric. Compared with an incident, a harmful change looks like an improvement.
 *
 * <p>Taken as noise, an outage would make any harm impossible to prove.
 */
public final class PastIncidents {
    private static final int LATEST_POINTS = 3;

    /** An incident is worse than the latest level by this many margins, and by this many usual moves between two points. */
    private static final double MARGINS = 2;

    private static final double MOVES = 4;

    /** On the ratio scale, it is also worse by this factor, so that a slow drift stays in the history. */
    private static final double FACTOR_MIN = 1.5;

    /** More incidents than these are the normal behaviour of the metric. */
    private static final int INCIDENTS_MAX = 3;

    private PastIncidents() {}

    /**
     * Returns the history, oldest first, with NaN for the points that are far worse than its end.
     *
     * @param pointsMin the length from which such a period is an incident, and not noise
     */
    public static double[] remove(Guard guard, double[] history, int pointsMin) {
        double[] known = Points.known(history);
        if (known.length <= LATEST_POINTS) return history;
        double latest = Moments.median(Arrays.copyOfRange(known, known.length - LATEST_POINTS, known.length));
        double least = Math.max(
                MARGINS * guard.allowed(), guard.scale() == Guard.Scale.RATIO ? StrictMath.log(FACTOR_MIN) : 0);
        double worst = Arrays.stream(known).reduce(latest, guard.worse() == Guard.Worse.UP ? Math::max : Math::min);
        if (!(measureWorsening(guard, latest, worst) > least)) return history;
        double move = Moments.median(IntStream.range(1, known.length)
                .mapToDouble(i -> Math.abs(measureWorsening(guard, known[i - 1], known[i])))
                .toArray());

        double far = Math.max(least, MOVES * move);
        double[] calm = history.clone();
        int incidents = 0;
        int from = 0;
        for (int i = 0; i <= calm.length; i++) {
            if (i < calm.length && measureWorsening(guard, latest, calm[i]) > far) continue;
            if (i - from >= pointsMin) {
                Arrays.fill(calm, from, i, Double.NaN);
                incidents++;
            }
            from = i + 1;
        }
        return incidents > INCIDENTS_MAX ? history : calm;
    }

    private static double measureWorsening(Guard guard, double from, double to) {
        if (from == to) return 0;
        return guard.worse().sign() * (guard.scale() == Guard.Scale.RATIO ? StrictMath.log(to / from) : to - from);
    }
}
