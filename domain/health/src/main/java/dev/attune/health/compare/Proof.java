package dev.attune.health.compare;

/** What makes a difference harm, besides its size. */
public enum Proof {
    /** Nothing: it is measured in all of the observed steps together. */
    PLAIN(0),
    /** Like {@link #PLAIN}, but too many of a few requests have the symptom for chance, by Fisher's exact test. */
    EXACT(0),
    /** Like {@link #EXACT}, but chance gives it in up to one of seven comparisons. */
    LIKELY(0),
    /** It holds in each third of a window, which a burst does not. The work must be known to have succeeded before. */
    LASTING(0),
    /** It is measured in a window that ends now, however uncertainly. */
    MEASURED(Double.MIN_VALUE),
    /** It is unlikely to be chance, and has not ended. A stage waits for more data. */
    SUSPECTED(2.5),
    /** It has not ended. Chance reaches its score in three of a million comparisons, which leaves room for many routes and checks. */
    CERTAIN(4.5),
    /** It is certain, and holds in each third of its window. The edge of an outage that two groups report at different moments does not. */
    PROVEN(4.5);

    private final double score;

    Proof(double score) {
        this.score = score;
    }

    /** Returns the evidence that it needs, in standard deviations. */
    double score() {
        return score;
    }

    /** Returns the probability up to which Fisher's test rules out chance; 0 if it is not used. */
    double chanceMax() {
        return this == EXACT ? 0.01 : this == LIKELY ? 0.14 : 0;
    }

    boolean isStatistical() {
        return score > 0;
    }

    /** Returns by how many standard deviations a count exceeds {@code ratio} times another: the root of the G statistic, or 0. */
    static double scoreExcess(double count, double reference, double ratio) {
        if (!(count > ratio * reference)) return 0;
        double pooled = (count + reference) / (1 + ratio);
        double deviance = count * StrictMath.log(count / (ratio * pooled))
                + (reference > 0 ? reference * StrictMath.log(reference / pooled) : 0);
        return StrictMath.sqrt(Math.max(0, 2 * deviance));
    }

    /** @param scale the expected count per piece of work that it was estimated from */
    static double scoreLoss(double count, double expected, double scale) {
        return scoreExcess(expected / scale, count, 1 / scale);
    }
}
