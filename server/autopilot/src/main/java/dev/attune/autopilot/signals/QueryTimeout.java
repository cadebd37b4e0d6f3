package dev.attune.autopilot.signals;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.signals.series.SignalStore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Limits how long a query, guard or policy locks the metrics of an application. Its cost is the product of points, selectors and series. */
public final class QueryTimeout {
    /** How long a guard or policy is not evaluated after a timeout. */
    public static final long BACKOFF_MILLIS = 60_000;

    private static final int SECONDS = 10;

    private QueryTimeout() {}

    private static final class Exceeded extends AttuneException {
        private static final long serialVersionUID = 1;

        Exceeded() {
            super(
                    ErrorCode.TOO_LARGE,
                    "The evaluation takes more than " + SECONDS
                            + " seconds. Use a shorter time range, fewer points or a simpler expression.");
        }
    }

    /** Runs queries on the store, or fails with {@code TOO_LARGE} after the timeout. */
    static <T> T run(SignalStore store, LongSupplier nanoTime, Supplier<T> queries) {
        long start = nanoTime.getAsLong();
        return store.runLimited(
                () -> {
                    if (nanoTime.getAsLong() - start > TimeUnit.SECONDS.toNanos(SECONDS)) throw new Exceeded();
                },
                queries);
    }

    /** Returns whether an evaluation failed at a limit, and would fail again. */
    public static boolean needsBackoff(Throwable failure) {
        return failure instanceof AttuneException known && known.code() == ErrorCode.TOO_LARGE;
    }

    /** Describes such a failure of guards, whose time range and points nobody chooses. */
    public static String describeForGuards(AttuneException failure) {
        return failure instanceof Exceeded
                ? "they took more than " + SECONDS
                        + " seconds, so the leader lacks CPU time or they read too many series"
                : String.valueOf(failure.getMessage());
    }
}
