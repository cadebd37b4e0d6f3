package dev.attune.signals.series;

/** The result of ingesting a sample. All but {@link #KEPT} and {@link #DISCOVERED} are drops, counted by reason. */
public enum SampleOutcome {
    /** Stored in its time series, or counted in a total. */
    KEPT,
    /** No selector matches its series, so it is only listed, for an hour. */
    DISCOVERED,
    /** Sent with the credential of another application. */
    FOREIGN,
    /** Its sender names no instance. */
    NO_INSTANCE,
    /** More than two minutes in the future. */
    FUTURE,
    /** Older than ten minutes. */
    TOO_OLD,
    /** Arrived after its step was closed. */
    LATE,
    /** Not after the previous sample of its series. */
    DUPLICATE,
    /** NaN, infinite, or a negative count. */
    NOT_FINITE,
    /** Outside the configured plausible range. */
    IMPLAUSIBLE,
    /** The application has too many series. */
    SERIES_BUDGET,
    /** Too many labels, or one too long. */
    LABEL_BUDGET,
    /** Its series has another metric type. */
    KIND,
    /** The leader's memory for the metrics of all applications is full. */
    MEMORY_BUDGET,
    /** The leader holds the metrics of as many applications as it may. */
    APPLICATION_LIMIT
}
