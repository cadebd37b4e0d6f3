package dev.attune.http.metrics;

import java.math.BigDecimal;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/** A cumulative histogram of durations. Thread-safe; recording allocates nothing. */
public final class Histogram {
    private static final long[] BOUNDS_MICROS = {
        250,
        500,
        1_000,
        2_500,
        5_000,
        10_000,
        25_000,
        50_000,
        100_000,
        250_000,
        500_000,
        1_000_000,
        2_500_000,
        10_000_000
    };

    private final AtomicLongArray counts = new AtomicLongArray(BOUNDS_MICROS.length + 1);
    private final AtomicLong sumMicros = new AtomicLong();

    public void record(long nanos) {
        long micros = nanos / 1_000;
        int bucket = 0;
        while (bucket < BOUNDS_MICROS.length && micros > BOUNDS_MICROS[bucket]) bucket++;
        counts.incrementAndGet(bucket);
        sumMicros.addAndGet(micros);
    }

    /** @param labels as {@link MetricsText#label} writes them; may be empty */
    public void writeTo(MetricsText.Family family, String labels) {
        long count = 0;
        for (int i = 0; i <= BOUNDS_MICROS.length; i++) {
            count += counts.get(i);
            String bound = MetricsText.label("le", i < BOUNDS_MICROS.length ? seconds(BOUNDS_MICROS[i]) : "+Inf");
            family.line("_bucket", labels.isEmpty() ? bound : labels + "," + bound, Long.toString(count));
        }
        family.line("_sum", labels, seconds(sumMicros.get()));
        family.line("_count", labels, Long.toString(count));
    }

    private static String seconds(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString();
    }
}
