package dev.attune.tuning.plant;

import dev.attune.harness.load.Noise;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Turns the metrics of whole steps into the reports of a busy process, whose timer jitters and sometimes stalls. A report has the
 * events since the previous one, and is dated when it arrives. All instances stall together, as on one machine.
 */
final class UnevenReports {
    private static final long STEP_MILLIS = ServiceModel.STEP_SECONDS * 1_000L;
    private static final double STALLS_PER_STEP = 0.1;

    private final Noise noise;
    private final long intervalMillis;
    private final Map<SeriesId, Unreported> unreported = new LinkedHashMap<>();
    private long dueMillis = Long.MIN_VALUE;
    private long nextMillis;

    private static final class Unreported {
        double count;
        double sum;
    }

    UnevenReports(long seed, int reportsPerStep) {
        this.noise = new Noise(seed);
        this.intervalMillis = STEP_MILLIS / reportsPerStep;
    }

    /** Returns the samples that arrive during a step, whose events are spread evenly over it. */
    List<Sample> deliver(long beginMillis, List<Sample> step) {
        if (dueMillis == Long.MIN_VALUE) nextMillis = dueMillis = beginMillis + noise.below((int) intervalMillis);
        List<Sample> arrived = new ArrayList<>();
        long from = beginMillis;
        for (; nextMillis < beginMillis + STEP_MILLIS; schedule()) {
            collect(step, nextMillis - from);
            from = nextMillis;
            // Events after the collection miss the report, although it has not arrived yet.
            report(step, Math.min(beginMillis + STEP_MILLIS - 1, nextMillis + noise.below(200)), arrived::add);
        }
        collect(step, beginMillis + STEP_MILLIS - from);
        return arrived;
    }

    private void schedule() {
        while (dueMillis <= nextMillis + 200) dueMillis += intervalMillis;
        boolean stalls = noise.uniform() < STALLS_PER_STEP * intervalMillis / STEP_MILLIS;
        nextMillis = dueMillis + noise.below((int) (stalls ? STEP_MILLIS : STEP_MILLIS / 10));
    }

    private void collect(List<Sample> step, long millis) {
        double share = (double) millis / STEP_MILLIS;
        for (Sample sample : step) {
            Unreported events = unreported.computeIfAbsent(sample.series(), id -> new Unreported());
            if (sample instanceof Sample.Increase increase) events.count += share * increase.value();
            if (sample instanceof Sample.Distribution timer) {
                events.count += share * timer.counts()[0];
                events.sum += share * timer.counts()[0] * timer.values()[0];
            }
        }
    }

    private void report(List<Sample> step, long atMillis, Consumer<Sample> sink) {
        for (Sample sample : step) {
            Unreported events = unreported.getOrDefault(sample.series(), new Unreported());
            double[] mean = {events.count == 0 ? 1 : events.sum / events.count};
            if (sample instanceof Sample.Gauge gauge)
                sink.accept(new Sample.Gauge(sample.series(), atMillis, gauge.value()));
            else if (sample instanceof Sample.Increase)
                sink.accept(new Sample.Increase(sample.series(), atMillis, events.count));
            else
                sink.accept(
                        new Sample.Distribution(sample.series(), atMillis, mean, new double[] {events.count}, false));
        }
        unreported.clear();
    }
}
