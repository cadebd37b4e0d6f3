package dev.attune.signals.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.attune.signals.template.LogSignals;
import dev.attune.signals.template.LogTemplates;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What policies and guards need of a store: exact means, their series under memory pressure, and log lines by text. */
class NeededSeriesTest {
    private static final long START = 1_700_000_400_000L;
    private static final long STEP = 10_000;
    private static final Selector WAIT = Selector.of("wait_seconds");

    private SignalStore store = new SignalStore("orders", SignalLimits.DEFAULT);

    @Test
    void theMeanOfAHistogram_isItsReportedSumOverItsCount() {
        store.want(List.of(WAIT), List.of());
        for (int step = 0; step < 8; step++) {
            offer(new Sample.Total(SeriesId.of("wait_seconds_sum", "a"), at(step), 19.5 * step));
            offer(new Sample.Distribution(
                    SeriesId.of("wait_seconds", "a"),
                    at(step),
                    new double[] {0.158},
                    new double[] {100.0 * step},
                    true));
        }

        assertThat(query(List.of("a"), 8).avg(WAIT, 3 * STEP).value()).isCloseTo(0.195, within(1e-6));
        assertThat(query(List.of("a"), 8).totals(WAIT).sum("a", at(7))).isCloseTo(19.5, within(1e-4));
        assertThat(store.listHistogramSums()).containsExactly("wait_seconds_sum");
    }

    @Test
    void countAndSumOfAHistogram_areAnsweredWithoutSeriesOfTheirOwn() {
        Selector count = Selector.of("wait_seconds_count");
        Selector sum = Selector.of("wait_seconds_sum");
        store.want(List.of(WAIT, count, sum), List.of());
        for (int step = 0; step < 8; step++) {
            // The counters keep the history that they had with the histogram.
            if (step == 6) store.want(List.of(count, sum), List.of());
            offer(new Sample.Distribution(
                    SeriesId.of("wait_seconds", "a"), at(step), new double[] {0.158}, new double[] {100}, false));
            offer(new Sample.Total(SeriesId.of(count.metric(), "a"), at(step), 100.0 * step));
            offer(new Sample.Total(SeriesId.of(sum.metric(), "a"), at(step), 19.5 * step));
        }

        assertThat(store.seriesCount()).isEqualTo(1);
        assertThat(query(List.of("a"), 8).rate(count, 5 * STEP).value()).isEqualTo(10);
        assertThat(query(List.of("a"), 8).increase(sum, 5 * STEP).value()).isCloseTo(97.5, within(1e-4));
    }

    @Test
    @Tag("full")
    void withAThousandInstancesInTheDefaultMemory_theSeriesOfAPolicyStay() {
        long limit = 65 << 20;
        List<String> instances =
                IntStream.range(0, 1_000).mapToObj(i -> "i" + i).toList();
        Selector usage = Selector.of("usage_seconds");
        store.want(List.of(WAIT, usage, Selector.of("http_seconds")), List.of());
        store.need(List.of(WAIT, usage));
        double[] values = {0.002, 0.02, 0.2};
        double[] counts = {5, 20, 5};
        for (int step = 0; step < 40; step++) {
            long free = limit - store.bytes();
            store.limitGrowth(new SignalStore.Room(free - limit / 2, free, free, free + limit / 4));
            for (String id : instances) {
                for (int route = 0; route < 6; route++)
                    offer(new Sample.Distribution(
                            SeriesId.of("http_seconds", id, Map.of("uri", "/" + route)),
                            at(step),
                            values,
                            counts,
                            false));
                for (Selector each : List.of(WAIT, usage))
                    offer(new Sample.Distribution(SeriesId.of(each.metric(), id), at(step), values, counts, false));
            }
            store.shrinkTo(limit, at(step));
        }

        assertThat(store.bytes()).isLessThanOrEqualTo(limit);
        assertThat(query(instances, 40).avg(WAIT, 3 * STEP).instances()).isEqualTo(1_000);
        assertThat(query(instances, 40).rate(usage, 3 * STEP).value()).isCloseTo(3_000, within(1.0));
    }

    @Test
    void logLines_areCountedByTheirText_alsoBeforeTheFirstOne() {
        LogTemplates templates = new LogTemplates("orders");
        LogSignals logs = new LogSignals(templates);
        store.want(List.of(Selector.of("log_lines_total"), Selector.of("log_template_total")), List.of());
        store.searchTemplatesWith(templates::findContaining);
        for (int step = 0; step < 8; step++) {
            logs.add("a", "INFO", "Order " + step + " was shipped", at(step));
            if (step >= 5) logs.add("a", "WARN", "Call " + step + " Timed Out after 30 ms", at(step));
            logs.take(at(step), this::offer);
        }

        SignalQuery query = query(List.of("a"), 9);
        assertThat(query.countLogMessages("timed out after 500 ms", 6 * STEP).value())
                .isEqualTo(3);
        assertThat(query.countLogMessages("disk full", 6 * STEP).value()).isZero();
    }

    @Test
    void podsThatLeaveWithoutNotice_makeRoomForNewOnes() {
        store = new SignalStore("orders", new SignalLimits(5_000, 5_000, 200, 128, 2));
        store.want(List.of(WAIT), List.of());
        SeriesId rare = SeriesId.of("wait_seconds", "steady", Map.of("uri", "/rare"));
        offer(new Sample.Gauge(rare, at(0), 1));
        for (int pod = 0; pod < 300; pod++) {
            offer(new Sample.Gauge(SeriesId.of("wait_seconds", "steady"), at(pod), 1));
            for (int route = 0; route < 40; route++)
                for (String metric : List.of("wait_seconds", "other"))
                    offer(new Sample.Gauge(SeriesId.of(metric, "pod" + pod, Map.of("uri", "/" + route)), at(pod), 1));
        }

        assertThat(store.admissions()).containsOnlyKeys(SampleOutcome.KEPT, SampleOutcome.DISCOVERED);
        assertThat(store.seriesCount()).isBetween(4_400, 5_000);
        assertThat(store.kept()).anyMatch(each -> each.series().equals(rare));
    }

    private void offer(Sample sample) {
        store.offer("orders", sample, sample.atMillis());
    }

    private SignalQuery query(List<String> instances, int step) {
        return new SignalQuery(store, ConnectedInstances.of(instances), Quality.DEFAULT, at(step));
    }

    private static long at(int step) {
        return START + step * STEP;
    }
}
