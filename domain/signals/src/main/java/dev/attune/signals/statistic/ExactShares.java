package dev.attune.signals.statistic;

import org.hipparchus.distribution.discrete.HypergeometricDistribution;

/** Fisher's exact test, which compares two shares however small the samples are. */
public final class ExactShares {
    private ExactShares() {}

    /** Returns the probability that chance alone puts at least this many of all events into the first of two samples. */
    public static double measureChance(int events, int size, int otherEvents, int otherSize) {
        return new HypergeometricDistribution(size + otherSize, events + otherEvents, size)
                .upperCumulativeProbability(events);
    }
}
