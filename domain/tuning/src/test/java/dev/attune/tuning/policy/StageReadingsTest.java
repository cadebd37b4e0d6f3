package dev.attune.tuning.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.load.Noise;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageReadings;
import dev.attune.health.verdict.GuardEvidence;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.health.verdict.StageVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.Steps;
import dev.attune.signals.statistic.Points;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** From samples of a fleet to the verdict over a change, with a policy's own guards. */
class StageReadingsTest {
    private static final long CHANGED = 1_700_000_400_000L;
    private static final StageReadings.Change AT_ONCE = new StageReadings.Change(CHANGED, CHANGED);
    private static final List<String> INSTANCES = List.of("c1", "c2", "c3", "b1", "b2", "b3", "x1");
    private static final Facts FACTS = Facts.changedAt(CHANGED);
    private static final TuningPolicy POLICY =
            (TuningPolicy) new PolicyReader(new Language()).read("""
                    kind: TuningPolicy
                    metadata: {name: guards, app: orders}
                    spec:
                      key: pool.size
                      range: {min: 1, max: 64}
                      goal: {metric: 'rate(http_total, 1m)', above: 1, helps: higher}
                      guards:
                        - {name: p95, expr: 'quantile(0.95, latency, 30s)', margin: 5%, critical: true}
                        - {name: errors, counts: [failed_total, http_total], margin: 50%, critical: true}
                    """).get(0);

    @Test
    @DisplayName("A harmless change passes; 25 % more latency, or 2 % errors, are found from the samples alone")
    void samples_leadToTheRightVerdict() {
        assertThat(verdict(1, 0.002, 12).verdict()).isEqualTo(Verdict.OK);
        StageVerdict slow = verdict(1.25, 0.002, 12);
        assertThat(slow.verdict()).isEqualTo(Verdict.REGRESSION);
        assertThat(slow.reason()).startsWith("p95");
        StageVerdict failing = verdict(1, 0.02, 12);
        assertThat(failing.verdict()).isEqualTo(Verdict.REGRESSION);
        assertThat(failing.reason()).startsWith("errors");
    }

    @Test
    @DisplayName("What the first canaries do before all have changed is not taken for noise of the time before")
    void samplesOfTheStepOfTheChange_areNotOfTheTimeBefore() {
        SignalStore store = filled(1.25, 0.02, 12);
        StageReadings readings = new StageReadings(
                store, fleet(), FACTS, new StageReadings.Change(CHANGED, CHANGED + 3_000), 30_000, Disturbances.NONE);

        GuardEvidence.Counts counts = (GuardEvidence.Counts)
                readings.read(POLICY.guards().get(1), 0, CHANGED + 380_000).orElseThrow();
        GuardEvidence.Levels levels = (GuardEvidence.Levels)
                readings.read(POLICY.guards().get(0), 0, CHANGED + 380_000).orElseThrow();

        assertThat(counts.canary().before().findIncidents()).isEmpty();
        double[] before = levels.canaryBefore().get(0);
        assertThat(before[before.length - 1]).isLessThan(before[0] * 1.15);
    }

    @Test
    @DisplayName("What an earlier rollout did to the canaries is not of the time before: neither a level nor a burst")
    void samplesOfAnEarlierRollout_areLeftOut() {
        long from = CHANGED - 20 * 60_000L;
        long to = from + 240_000;
        SignalStore store = filled(1, 0.002, 12, from, to);
        Disturbances earlier = new Disturbances(List.of(new Disturbances.Span(from, to)));

        GuardEvidence.Levels kept = levels(store, Disturbances.NONE);
        GuardEvidence.Levels left = levels(store, earlier);

        assertThat(highest(kept)).isGreaterThan(0.25);
        assertThat(highest(left)).isLessThan(0.25);
        assertThat(Points.known(left.canaryBefore().get(0))).hasSizeGreaterThan(45);
        assertThat(countsOf(store, fleet()).canary().before().estimateDispersion())
                .isLessThan(2);
    }

    @Test
    void pointsBefore_areTheNewestThatNothingDisturbed() {
        Disturbances two = new Disturbances(
                List.of(new Disturbances.Span(981_000, 990_000), new Disturbances.Span(500_000, 600_000)));
        long[] ends = StageReadings.endsBefore(1_000_000, 10_000, two);

        assertThat(ends).hasSize(StageReadings.POINTS_BEFORE).isSorted().contains(1_000_000, 980_000, 610_000, 500_000);
        assertThat(ends).doesNotContain(990_000, 600_000, 510_000);
        assertThat(ends[0]).isEqualTo(1_000_000 - 700_000);
        assertThat(StageReadings.endsBefore(
                        1_000_000, 10_000, new Disturbances(List.of(new Disturbances.Span(-9_000_000, 990_000)))))
                .containsExactly(1_000_000);
    }

    private static GuardEvidence.Levels levels(SignalStore store, Disturbances disturbances) {
        return (GuardEvidence.Levels) new StageReadings(store, fleet(), FACTS, AT_ONCE, 30_000, disturbances)
                .read(POLICY.guards().get(0), 0, CHANGED + 380_000)
                .orElseThrow();
    }

    private static double highest(GuardEvidence.Levels levels) {
        return DoubleStream.of(Points.known(levels.canaryBefore().get(0))).max().orElseThrow();
    }

    @Test
    void beforeAnythingWasMeasured_nothingIsKnown() {
        assertThat(verdict(1, 0.002, 0).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void instancesOutsideTheGroups_areNotCompared() {
        SignalStore store = filled(1, 0.002, 12);
        GuardEvidence.Levels levels = (GuardEvidence.Levels) readings(store)
                .read(POLICY.guards().get(0), 0, CHANGED + 380_000)
                .orElseThrow();

        assertThat(levels.covered()).isTrue();
        assertThat(levels.canaryBefore()).hasSize(3);
        assertThat(levels.baselineAfter()).hasSize(3);
        assertThat(levels.canaryBefore().get(0))
                .hasSize(StageReadings.POINTS_BEFORE)
                .doesNotContain(Double.NaN);
        assertThat(levels.canaryAfter().get(0)).hasSize(12).doesNotContain(Double.NaN);
    }

    @Test
    @DisplayName("An instance that has just started is not compared, unless its side has no other")
    void youngInstances_areLeftOut() {
        SignalStore store = filled(1, 0.002, 12);
        TreeMap<String, ComparisonSide> cohorts = new TreeMap<>(fleet().cohorts());
        cohorts.put("c9", ComparisonSide.CANARY);
        for (long at = CHANGED - 120_000; at < CHANGED + 360_000; at += 10_000) {
            double[] slow = {5};
            offer(store, new Sample.Distribution(SeriesId.of("latency", "c9"), at, slow, new double[] {200}, false));
            offer(store, new Sample.Increase(SeriesId.of("http_total", "c9"), at, 200));
            offer(store, new Sample.Increase(SeriesId.of("failed_total", "c9"), at, 100));
        }
        ConnectedInstances grown = new ConnectedInstances(cohorts);
        assertThat(levelsOf(store, grown).canaryAfter()).hasSize(3);
        assertThat(countsOf(store, grown).canary().after().sum().events()).isLessThan(100);

        cohorts.replaceAll(
                (id, side) -> side == ComparisonSide.CANARY && !id.equals("c9") ? ComparisonSide.OTHER : side);
        ConnectedInstances alone = new ConnectedInstances(cohorts);
        assertThat(levelsOf(store, alone).canaryAfter()).hasSize(1);
        assertThat(countsOf(store, alone).canary().after().sum().events()).isGreaterThan(1_000);
    }

    /** Found by the campaign on JVMs: one slow first point hid a quarter more latency for ten minutes. */
    @Test
    void firstMinuteOfAnInstance_isNotOfTheTimeBefore() {
        double unknown = Double.NaN;
        assertThat(StageReadings.withoutStart(new double[] {unknown, 9, 8, 1, 1}, 30_000, Steps.DEFAULT))
                .containsExactly(unknown, unknown, unknown, 1, 1);
        assertThat(StageReadings.withoutStart(new double[] {1, unknown, 2}, 30_000, Steps.DEFAULT))
                .containsExactly(1, unknown, 2);
        assertThat(StageReadings.withoutStart(new double[] {unknown, 9}, 10_000, Steps.DEFAULT))
                .containsExactly(unknown, unknown);
        assertThat(StageReadings.withoutStart(new double[] {unknown, 9, 1}, 60_000, Steps.DEFAULT))
                .containsExactly(unknown, unknown, 1);
        assertThat(StageReadings.withoutStart(new double[0], 60_000, Steps.DEFAULT))
                .isEmpty();
    }

    private static GuardEvidence.Levels levelsOf(SignalStore store, ConnectedInstances fleet) {
        return (GuardEvidence.Levels) new StageReadings(store, fleet, FACTS, AT_ONCE, 30_000, Disturbances.NONE)
                .read(POLICY.guards().get(0), 0, CHANGED + 380_000)
                .orElseThrow();
    }

    private static GuardEvidence.Counts countsOf(SignalStore store, ConnectedInstances fleet) {
        return (GuardEvidence.Counts) new StageReadings(store, fleet, FACTS, AT_ONCE, 30_000, Disturbances.NONE)
                .read(POLICY.guards().get(1), 0, CHANGED + 380_000)
                .orElseThrow();
    }

    private static StageVerdict verdict(double slower, double failing, int points) {
        SignalStore store = filled(slower, failing, points);
        long now = CHANGED + points * 30_000L + 20_000;
        List<GuardEvidence> evidence = new ArrayList<>();
        for (GuardSpec guard : POLICY.guards())
            readings(store).read(guard, 0, now).ifPresent(evidence::add);
        return StageEvaluator.DEFAULT.evaluate(
                new StageEvidence(evidence, new StageEvidence.Canaries(3, 3, 0, 0), List.of(), points * 30_000L, ""));
    }

    private static StageReadings readings(SignalStore store) {
        return new StageReadings(store, fleet(), FACTS, AT_ONCE, 30_000, Disturbances.NONE);
    }

    private static ConnectedInstances fleet() {
        TreeMap<String, ComparisonSide> cohorts = new TreeMap<>();
        for (String instance : INSTANCES)
            cohorts.put(
                    instance,
                    Map.of('c', ComparisonSide.CANARY, 'b', ComparisonSide.BASELINE, 'x', ComparisonSide.OTHER)
                            .get(instance.charAt(0)));
        return new ConnectedInstances(cohorts);
    }

    private static SignalStore filled(double slower, double failing, int points) {
        return filled(slower, failing, points, 0, 0);
    }

    /** With an earlier rollout of something that made its canaries three times as slow and fail. */
    private static SignalStore filled(double slower, double failing, int points, long from, long to) {
        Noise noise = new Noise(31);
        SignalStore store = new SignalStore("default/orders", SignalLimits.DEFAULT);
        store.want(POLICY.selectors(), List.of());
        long end = CHANGED + points * 30_000L;
        for (long at = CHANGED - 64 * 30_000L; at < end; at += 10_000) {
            for (int i = 0; i < INSTANCES.size(); i++) {
                String instance = INSTANCES.get(i);
                boolean changed = instance.startsWith("c") && at >= CHANGED;
                boolean earlier = instance.startsWith("c") && at >= from && at < to;
                double[] values = new double[20];
                double[] counts = new double[20];
                for (int j = 0; j < values.length; j++) {
                    double level = 0.1 * (1 + 0.1 * i) * (changed ? slower : 1) * (earlier ? 3 : 1);
                    values[j] = level * (1 + j * 0.02) * StrictMath.exp(0.03 * noise.normal());
                    counts[j] = 10;
                }
                offer(store, new Sample.Distribution(SeriesId.of("latency", instance), at, values, counts, false));
                offer(store, new Sample.Increase(SeriesId.of("http_total", instance), at, 200));
                int failed = noise.poisson(200 * (earlier ? 0.1 : changed ? failing : 0.002));
                offer(store, new Sample.Increase(SeriesId.of("failed_total", instance), at, failed));
            }
        }
        return store;
    }

    private static void offer(SignalStore store, Sample sample) {
        store.offer("default/orders", sample, sample.atMillis());
    }
}
