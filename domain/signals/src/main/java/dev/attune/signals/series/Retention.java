package dev.attune.signals.series;

/**
 * How much history a series retains when memory is short.
 *
 * @param steps of values, counts and sums
 * @param binSteps of a histogram's bins
 * @param binMinutes of a histogram's bins by the minute
 * @param tenMinutes of the aggregates that compare a value with earlier days
 */
record Retention(int steps, int binSteps, int binMinutes, int tenMinutes) {}
