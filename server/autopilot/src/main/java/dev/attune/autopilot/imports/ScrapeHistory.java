package dev.attune.autopilot.imports;

import dev.attune.autopilot.prometheus.RawSeries;
import dev.attune.autopilot.signals.ImportedReport;
import dev.attune.model.signal.Measurement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the raw samples of one process into a report for each scrape, with the exact increases of its counters. Not thread-safe. */
final class ScrapeHistory {
    private static final Pattern WITHOUT_UNIT = Pattern.compile("(.*\\..*)(?<!seconds)(_count|_sum)");
    // OpenTelemetry's older names and Micrometer use milliseconds.
    private static final Pattern IN_SECONDS = Pattern.compile(".*\\.(request|call|process|operation)\\.duration");

    private final String instance;
    private final ScrapedProcess process;
    private final Map<Name, Double> totals = new HashMap<>();
    private long lastMillis;

    private record Name(String metric, SortedMap<String, String> labels) {
        boolean isCounter() {
            return metric.endsWith(WorkQueries.COUNT)
                    || metric.endsWith(WorkQueries.SUM)
                    || metric.endsWith(WorkQueries.TOTAL);
        }
    }

    private record Value(Name name, double value) {}

    ScrapeHistory(String instance, ScrapedProcess process) {
        this.instance = instance;
        this.process = process;
    }

    ScrapedProcess process() {
        return process;
    }

    /** Returns the time of the newest scrape; 0 without one. */
    long lastMillis() {
        return lastMillis;
    }

    /**
     * Returns the scrapes that are new, oldest first. The first call leaves out what came before a restart, which may be another pod's.
     *
     * @param series those with the {@linkplain ScrapedProcess#selectShared shared labels} of the process
     * @param delayMillis is added to the times of the reports
     */
    List<ImportedReport> read(List<RawSeries> series, long delayMillis) {
        boolean isPast = lastMillis == 0;
        List<ImportedReport> reports = new ArrayList<>();
        groupByScrape(series).forEach((atMillis, values) -> {
            boolean hasRestarted = values.stream().anyMatch(this::hasDecreased);
            if (hasRestarted) totals.clear();
            if (hasRestarted && isPast) reports.clear();
            boolean isFirst = isPast && reports.isEmpty();
            List<Measurement> measurements = new ArrayList<>();
            long shown = atMillis + delayMillis;
            for (Value each : values)
                measurements.add(new Measurement(each.name.metric, each.name.labels, shown, measure(each, isFirst)));
            reports.add(new ImportedReport(instance, shown, isFirst, measurements));
            lastMillis = atMillis;
        });
        return reports;
    }

    /** Returns the times of its scrapes. A second job that scrapes the process has other ones. */
    NavigableSet<Long> listScrapes(List<RawSeries> series) {
        NavigableSet<Long> times = new TreeSet<>();
        for (RawSeries each : series)
            if (ScrapedProcess.of(each.labels()).labels().equals(process.labels()))
                each.points().forEach(point -> times.add(point.atMillis()));
        return times;
    }

    private SortedMap<Long, List<Value>> groupByScrape(List<RawSeries> series) {
        Set<Long> times = listScrapes(series).tailSet(lastMillis, false);
        SortedMap<Long, List<Value>> scrapes = new TreeMap<>();
        for (RawSeries each : series) {
            SortedMap<String, String> labels = each.readOwnLabels();
            labels.entrySet().removeAll(process.labels().entrySet());
            labels.keySet().removeAll(List.of(WorkQueries.NAME, "cohort"));
            Name name = new Name(translate(each.labels().getOrDefault(WorkQueries.NAME, "unnamed")), labels);
            for (RawSeries.Point point : each.points())
                if (times.contains(point.atMillis()))
                    scrapes.computeIfAbsent(point.atMillis(), absent -> new ArrayList<>())
                            .add(new Value(name, point.value()));
        }
        return scrapes;
    }

    /** Returns the usual name of a metric that has come by OTLP, and has kept its dots or lacks its unit. */
    private static String translate(String name) {
        Matcher timer = WITHOUT_UNIT.matcher(name);
        if (!timer.matches()) return name.replace('.', '_');
        String unit = IN_SECONDS.matcher(timer.group(1)).matches() ? "_seconds" : "_milliseconds";
        return timer.group(1).replace('.', '_') + unit + timer.group(2);
    }

    private boolean hasDecreased(Value now) {
        return now.name.metric.endsWith(WorkQueries.COUNT) && now.value < totals.getOrDefault(now.name, 0.0);
    }

    /** The first scrape only shows where the counters stand. A series that appears later has begun at zero, as that of the first failure does. */
    private Measurement.Value measure(Value now, boolean isFirst) {
        if (!now.name.isCounter()) return Measurement.Gauge.of(now.value);
        Double before = totals.put(now.name, now.value);
        return new Measurement.Increase(isFirst ? 0 : Math.max(0, now.value - (before == null ? 0 : before)));
    }
}
