package dev.attune.client.signal;

import dev.attune.model.signal.Measurement;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/** Records durations in a histogram whose quantiles are accurate to about 2.5%. Thread-safe and lock-free. */
public final class Timer {
    private static final double LEAST_SECONDS = 1e-6;
    private static final double GROWTH = 1.05;
    private static final double LOG_GROWTH = Math.log(GROWTH);
    private static final int BUCKETS = 470;
    private static final double NANOS = 1e9;

    private final AtomicLongArray counts = new AtomicLongArray(BUCKETS);

    /** Creates an unregistered timer, for bridges to other libraries. Applications use {@link Signals#timer}. */
    public Timer() {}

    /** Records a duration. */
    public void record(Duration took) {
        record(took.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Records a duration. A negative duration counts as 0. */
    public void record(long amount, TimeUnit unit) {
        double seconds = unit.toNanos(amount) / NANOS;
        int bucket = seconds <= LEAST_SECONDS ? 0 : (int) (Math.log(seconds / LEAST_SECONDS) / LOG_GROWTH);
        counts.incrementAndGet(Math.min(BUCKETS - 1, bucket));
    }

    /** Runs {@code work} and records how long it took, whether or not it failed. */
    public <T> T record(Callable<T> work) throws Exception {
        long begun = System.nanoTime();
        try {
            return work.call();
        } finally {
            record(System.nanoTime() - begun, TimeUnit.NANOSECONDS);
        }
    }

    /** Returns the durations recorded since the last call, for the code that reports them. */
    public Measurement.Histogram take() {
        double[] values = new double[BUCKETS];
        double[] taken = new double[BUCKETS];
        int used = 0;
        for (int i = 0; i < BUCKETS; i++) {
            long count = counts.get(i) == 0 ? 0 : counts.getAndSet(i, 0);
            if (count == 0) continue;
            values[used] = LEAST_SECONDS * Math.pow(GROWTH, i + 0.5);
            taken[used++] = count;
        }
        return new Measurement.Histogram(Arrays.copyOf(values, used), Arrays.copyOf(taken, used), false);
    }
}
