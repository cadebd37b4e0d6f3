package dev.attune.health.work;

import dev.attune.model.signal.Measurement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns timers, such as those of listeners or of clients, into work. It stores no series and has a limit of its own, so that it takes no totals from
 * the requests. Not thread-safe.
 */
final class OtherWorkRecorder {
    private static final int SERIES_MAX = 50_000;
    private static final int SILENT_STEPS_MAX = 60;
    private static final int SERIES_BYTES = 120;
    private static final int SENDER_BYTES = 200;
    private static final int NAME_LENGTH_MAX = 200;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}]");
    private static final Map<String, Metric> USUAL = index(Conventions.OTHER_WORK.stream());
    private static final Map<String, Metric> OUTGOING = index(Conventions.OUTGOING_CALLS.stream());

    private final TrafficLog log;
    private final Map<String, Sender> senders = new TreeMap<>();
    private Map<String, Metric> metrics;
    private int seriesCount;
    private long expiredStep;

    /** A histogram, or one of its counters. */
    private record Metric(WorkTimer timer, String histogram) {}

    private static final class Sender {
        final Map<Long, Totals> series = new TreeMap<>();
        long firstStep;
        long lastStep;
    }

    /** The last values of a series; NaN before the first. */
    private static final class Totals {
        double count = Double.NaN;
        double sum = Double.NaN;
        long atMillis;
        boolean hasCounters;
    }

    private OtherWorkRecorder(TrafficLog log, Map<String, Metric> metrics) {
        this.log = log;
        this.metrics = metrics;
    }

    static OtherWorkRecorder ofOwnWork(TrafficLog log) {
        return new OtherWorkRecorder(log, USUAL);
    }

    static OtherWorkRecorder ofOutgoingCalls(TrafficLog log) {
        return new OtherWorkRecorder(log, OUTGOING);
    }

    private static Map<String, Metric> index(Stream<WorkTimer> timers) {
        Map<String, Metric> index = new TreeMap<>();
        timers.forEach(timer -> {
            for (String name : timer.names())
                for (String suffix : List.of("", WorkTimer.COUNT, WorkTimer.SUM))
                    index.put(name + suffix, new Metric(timer, name));
        });
        return Collections.unmodifiableMap(index);
    }

    /** Sets the application's own timer; null for none. */
    void name(@Nullable WorkTimer own) {
        metrics = own == null ? USUAL : index(Stream.concat(Conventions.OTHER_WORK.stream(), Stream.of(own)));
        clear();
    }

    Set<String> listMetrics() {
        return metrics.keySet();
    }

    /** Frees its memory. The next report of each instance then only shows where its counters stand. */
    void clear() {
        senders.clear();
        seriesCount = 0;
    }

    /** @param hasRoom whether there is memory for further series */
    void read(String instance, List<Measurement> report, boolean hasRoom) {
        expire();
        if (report.stream().allMatch(each -> each.value() instanceof Measurement.Gauge)) return;
        Sender sender = senders.get(instance);
        if (sender == null) {
            sender = new Sender();
            sender.firstStep = log.step();
            if (hasRoom) senders.put(instance, sender);
        }
        sender.lastStep = log.step();
        // The counters are exact, so a histogram counts only without them.
        for (boolean histograms : new boolean[] {false, true})
            for (Measurement each : report) {
                Metric metric = metrics.get(each.name());
                boolean isHistogram = each.value() instanceof Measurement.Histogram;
                if (metric == null || isHistogram != histograms || each.value() instanceof Measurement.Gauge) continue;
                if (isHistogram == each.name().equals(metric.histogram)
                        || each.name().endsWith(WorkTimer.TOTAL)) read(instance, sender, metric, each, hasRoom);
            }
    }

    private void read(String instance, Sender sender, Metric metric, Measurement sample, boolean hasRoom) {
        String operation = metric.timer.operation().apply(sample.labels());
        if (operation.isEmpty()) return;
        long fingerprint = fingerprint(metric.histogram, sample.labels());
        Totals totals = sender.series.get(fingerprint);
        if (totals == null) {
            if (!hasRoom || seriesCount >= SERIES_MAX) {
                log.noteLoss(metric.timer.kind());
                // Its later first value is no increase.
                sender.firstStep = log.step();
                return;
            }
            totals = new Totals();
            // A series that appears on a known instance has begun at zero, as that of the first failure does.
            if (sender.firstStep < log.step() - 1) totals.count = totals.sum = 0;
            sender.series.put(fingerprint, totals);
            seriesCount++;
        }
        if (sample.atMillis() != 0 && sample.atMillis() < totals.atMillis) return;
        totals.atMillis = sample.atMillis();
        Increase added = sample.value() instanceof Measurement.Histogram histogram
                ? readHistogram(totals, histogram)
                : readCounter(totals, sample);
        if (!(added.count >= 0 && added.sum >= 0 && Double.isFinite(added.count + added.sum))) return;
        log.add(
                metric.timer.kind(),
                instance,
                CONTROL.matcher(operation.substring(0, Math.min(NAME_LENGTH_MAX, operation.length())))
                        .replaceAll("?"),
                Work.of(
                        metric.timer.outcome().apply(sample.labels()),
                        added.count,
                        added.sum * Conventions.readUnitSeconds(metric.histogram)));
    }

    /** What a series has gained; NaN if that is unknown. */
    private record Increase(double count, double sum) {}

    private static Increase readCounter(Totals totals, Measurement sample) {
        totals.hasCounters = true;
        boolean isCount = !sample.name().endsWith(WorkTimer.SUM);
        double added = Double.NaN;
        if (sample.value() instanceof Measurement.Increase increase) added = increase.value();
        if (sample.value() instanceof Measurement.Counter counter) {
            double before = isCount ? totals.count : totals.sum;
            // After a restart, the whole total is new.
            added = counter.value() < before ? counter.value() : counter.value() - before;
            if (isCount) totals.count = counter.value();
            else totals.sum = counter.value();
        }
        return isCount ? new Increase(added, 0) : new Increase(0, added);
    }

    private static Increase readHistogram(Totals totals, Measurement.Histogram histogram) {
        if (totals.hasCounters) return new Increase(Double.NaN, Double.NaN);
        double[] values = histogram.values();
        double[] counts = histogram.counts();
        double count = 0;
        double sum = 0;
        for (int i = 0; i < counts.length; i++) {
            count += counts[i];
            sum += counts[i] * values[i];
        }
        if (!histogram.cumulative()) return new Increase(count, sum);
        Increase added = count < totals.count
                ? new Increase(count, sum)
                : new Increase(count - totals.count, Math.max(0, sum - totals.sum));
        totals.count = count;
        totals.sum = sum;
        return added;
    }

    /** Returns a 64-bit FNV-1a hash, which stands for the name and labels at a fraction of their size. */
    private static long fingerprint(String metric, Map<String, String> labels) {
        return (metric + labels)
                .chars()
                .asLongStream()
                .reduce(0xcbf29ce484222325L, (hash, c) -> (hash ^ c) * 0x100000001b3L);
    }

    private void expire() {
        if (expiredStep == log.step()) return;
        expiredStep = log.step();
        senders.values().removeIf(each -> each.lastStep < log.step() - SILENT_STEPS_MAX);
        seriesCount =
                senders.values().stream().mapToInt(each -> each.series.size()).sum();
    }

    long bytes() {
        return (long) SERIES_BYTES * seriesCount + (long) SENDER_BYTES * senders.size();
    }
}
