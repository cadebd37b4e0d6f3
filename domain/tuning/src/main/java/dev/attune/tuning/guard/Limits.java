package dev.attune.tuning.guard;

/**
 * How far and how often a policy may change its key.
 *
 * @param low the lower end of the envelope; negative infinity to use the key's range
 * @param high the upper end of the envelope
 * @param stepUp the largest move in the unsafe direction, as a share of the value
 * @param stepRelief the largest move in the safe direction, as a share of the value
 * @param deadBand moves smaller than this share are refused
 * @param cooldownMillis the minimum time between two changes
 * @param urgentCooldownMillis the minimum time between the last change and an urgent one
 * @param stabilizeMillis for how long a safer proposal takes precedence over a riskier one
 */
public record Limits(
        double low,
        double high,
        double stepUp,
        double stepRelief,
        double deadBand,
        long cooldownMillis,
        long urgentCooldownMillis,
        long stabilizeMillis) {
    /** Steps of 25%, or 50% for relief; no change under 3%; one minute of cooldown; five minutes of stabilization. */
    public static final Limits DEFAULT =
            new Limits(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, 0.25, 0.5, 0.03, 60_000, 30_000, 300_000);

    public Limits {
        if (!(low < high))
            throw new IllegalArgumentException("envelope: " + low + ".." + high + " (expected: ascending)");
        if (!(stepUp > 0 && stepUp <= 10))
            throw new IllegalArgumentException("stepUp: " + stepUp + " (expected: 0..10)");
        if (!(stepRelief > 0 && stepRelief <= 10))
            throw new IllegalArgumentException("stepRelief: " + stepRelief + " (expected: 0..10)");
        if (!(deadBand >= 0 && deadBand < 1))
            throw new IllegalArgumentException("deadBand: " + deadBand + " (expected: 0..1)");
        if (cooldownMillis < 0 || urgentCooldownMillis < 0 || stabilizeMillis < 0)
            throw new IllegalArgumentException("cooldown, stabilization: negative (expected: >= 0)");
    }
}
