package dev.attune.signals.template;

import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Derives metrics from log lines: lines by level, lines by template, and new error templates. The counts accumulate
 * until they are collected once per step, so a line needs no sample of its own. Above a limit of lines per second, only
 * a share of the lines is matched to templates, and their counts are scaled up. The counts by level are always exact.
 * Not thread-safe.
 */
public final class LogSignals {
    private static final int LINES_PER_SECOND = 2_000;

    private final LogTemplates templates;
    private final Map<String, Map<String, Long>> levels = new TreeMap<>();
    private final Map<String, Map<String, Double>> byTemplate = new TreeMap<>();
    private final Map<String, Long> fresh = new TreeMap<>();
    private long second = Long.MIN_VALUE;
    private long linesInSecond;
    private long notMined;

    public LogSignals(LogTemplates templates) {
        this.templates = templates;
    }

    /**
     * The result of adding a line.
     *
     * @param template the id of its template; empty if the line was only counted
     * @param isNew whether it is the first line of its template
     */
    public record Mined(String template, boolean isNew) {}

    /** Counts a line that has just arrived. */
    public Mined add(String instance, String level, String text, long nowMillis) {
        levels.computeIfAbsent(instance, each -> new TreeMap<>()).merge(level, 1L, Long::sum);
        long now = Math.floorDiv(nowMillis, 1_000L);
        if (now != second) {
            second = now;
            linesInSecond = 0;
        }
        linesInSecond++;
        // Over the budget every second line is mined, then every third, and so on.
        long every = (linesInSecond - 1) / LINES_PER_SECOND + 1;
        if (linesInSecond % every != 0) {
            notMined++;
            return new Mined("", false);
        }
        LogTemplate template = templates.add(text, nowMillis);
        byTemplate.computeIfAbsent(instance, each -> new TreeMap<>()).merge(template.id(), (double) every, Double::sum);
        boolean isNew = template.lines() == 1;
        if (isNew && level.equals("ERROR")) fresh.merge(instance, 1L, Long::sum);
        return new Mined(template.id(), isNew);
    }

    /** Passes the counts since the last call to {@code samples}, as increases at {@code nowMillis}. */
    public void take(long nowMillis, Consumer<Sample> samples) {
        levels.forEach((instance, counts) -> counts.forEach((level, count) -> samples.accept(
                increase("log_lines_total", instance, Map.of("level", level), (double) count, nowMillis))));
        byTemplate.forEach((instance, counts) -> counts.forEach((id, count) ->
                samples.accept(increase("log_template_total", instance, Map.of("id", id), count, nowMillis))));
        fresh.forEach((instance, count) ->
                samples.accept(increase("log_new_error_templates", instance, Map.of(), (double) count, nowMillis)));
        // A known series continues with 0, because a quiet log is a valid result and not a gap.
        levels.values().forEach(counts -> counts.replaceAll((level, count) -> 0L));
        levels.keySet().forEach(instance -> fresh.put(instance, 0L));
        for (Map<String, Double> counts : byTemplate.values()) {
            if (counts.size() > LogTemplates.TEMPLATES_MAX) counts.clear();
            counts.replaceAll((id, count) -> 0.0);
        }
    }

    /** Drops the counters by template. A counter starts again with its next line. */
    public void dropTemplateCounters() {
        byTemplate.clear();
    }

    /** Drops the counters of an instance that has left, which ends its series. */
    public void forget(String instance) {
        levels.remove(instance);
        byTemplate.remove(instance);
        fresh.remove(instance);
    }

    /** Returns how many lines were counted only by level. */
    public long notMined() {
        return notMined;
    }

    private static Sample increase(
            String metric, String instance, Map<String, String> labels, double count, long nowMillis) {
        return new Sample.Increase(SeriesId.of(metric, instance, labels), nowMillis, count);
    }

    /** Returns how many counters are held for all instances together. */
    public int counterCount() {
        return 2 * levels.size()
                + byTemplate.values().stream().mapToInt(Map::size).sum();
    }
}
