package dev.attune.tuning.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.guards.GuardMetrics;
import dev.attune.health.guards.GuardSampler;
import dev.attune.health.guards.StageAnalysis;
import dev.attune.health.guards.StageReadings;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.health.verdict.StageVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** From the samples of three instances to the verdict on a stage. Instance {@code a} is always a canary. */
class StageAnalysisTest {
    private static final long CHANGED = 1_700_000_400_000L;
    private static final long NOW = CHANGED + 200_000;
    private static final long HOUR = 3_600_000;
    private static final PolicyReader READER = new PolicyReader(new Language());
    private static final String ERRORS = "{name: errors, counts: [failed_total, requests_total]}";
    private static final String LIMITED = "{name: errors, counts: [failed_total, requests_total], limit: 5%}";
    private static final String P95 = "{name: p95, expr: 'quantile(0.95, request_seconds, 10s)', margin: 10%}";

    /** The behaviour of an instance in one step. */
    private record Load(double requests, double failed, double seconds) {}

    private static final Load HEALTHY = new Load(100, 1, 0.1);
    private static final Load FAILING = new Load(100, 50, 0.1);
    private static final Load HANGING = new Load(0, 0, 0.1);

    private final SignalStore store = new SignalStore("prod/orders", SignalLimits.DEFAULT);
    private final TreeMap<String, ComparisonSide> sides = new TreeMap<>(
            Map.of("a", ComparisonSide.CANARY, "b", ComparisonSide.BASELINE, "c", ComparisonSide.BASELINE));

    @Test
    void reportOnlyGuard_failsTheStageOnlyByItsLimit() {
        sides.replaceAll((id, side) -> ComparisonSide.CANARY);
        report(CHANGED, NOW, HEALTHY);
        String promQl = "{name: q, promql: 'max(lag)', limit: 2, critical: false}";
        String alert = "{name: a, alert: Down, critical: false}";
        assertThat(evaluate(promQl + ", " + alert).verdict()).isEqualTo(Verdict.OK);
        for (ExternalQuery each : store.external().listRegistered(NOW))
            store.external().record(each, NOW, new Reading(7, 1, 0, ""));

        assertThat(evaluate(promQl).verdict()).isEqualTo(Verdict.FAST_FAIL);
        assertThat(evaluate(P95.replace("}", ", limit: 0.01, critical: false}")).verdict())
                .isEqualTo(Verdict.FAST_FAIL);
        assertThat(evaluate(alert).tiles().get(0).verdict()).isEqualTo(Verdict.FAST_FAIL);
        assertThat(evaluate(alert).verdict()).isEqualTo(Verdict.OK);
    }

    @Test
    void withoutBaselineOrHistory_onlyALimitDecides() {
        sides.replaceAll((id, side) -> ComparisonSide.CANARY);
        report(CHANGED, NOW, FAILING);

        assertThat(evaluate(LIMITED).verdict()).isEqualTo(Verdict.FAST_FAIL);
        assertThat(evaluate(LIMITED.replace("5%", "60%")).verdict()).isEqualTo(Verdict.OK);
        assertThat(evaluate(ERRORS).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(evaluate(ERRORS).reason()).contains("no baseline and no history");
    }

    @Test
    void withoutBaseline_moreErrorsThanBefore_fail() {
        sides.replaceAll((id, side) -> ComparisonSide.CANARY);
        report(CHANGED - HOUR, CHANGED, HEALTHY);
        report(CHANGED, NOW, FAILING);

        assertThat(evaluate(ERRORS).verdict()).isEqualTo(Verdict.REGRESSION);
    }

    @Test
    void withoutBaseline_aHarmlessRelease_passes() {
        sides.replaceAll((id, side) -> ComparisonSide.CANARY);
        report(CHANGED - HOUR, NOW, HEALTHY);

        assertThat(evaluate(ERRORS + "," + P95).verdict()).isEqualTo(Verdict.OK);
        assertThat(evaluate(ERRORS + "," + P95).tiles()).hasSize(2);
    }

    @Test
    void anErrorCounterThatAppearsLate_isCounted() {
        report(CHANGED - HOUR, CHANGED + 120_000, new Load(100, 0, 0.1));
        report(CHANGED + 120_000, NOW, FAILING);

        assertThat(evaluate(LIMITED).verdict()).isEqualTo(Verdict.FAST_FAIL);
    }

    @Test
    void aCanaryThatStopsResponding_fails() {
        report(CHANGED - HOUR, CHANGED + 60_000, HEALTHY);
        report(CHANGED + 60_000, NOW, HANGING);

        for (String guard : List.of(ERRORS, P95)) {
            assertThat(evaluate(guard).verdict()).as(guard).isEqualTo(Verdict.FAST_FAIL);
            assertThat(evaluate(guard).reason()).contains("stopped responding");
        }
    }

    @Test
    void aSilentCanary_failsOnlyIfNoReportWasRefusedMeanwhile() {
        report(CHANGED - HOUR, CHANGED + 60_000, HEALTHY);
        report(CHANGED + 60_000, NOW, HANGING);

        store.noteRefusedReport(NOW - 30_000);
        for (String guard : List.of(ERRORS, P95))
            assertThat(evaluate(guard).verdict()).as(guard).isEqualTo(Verdict.INCONCLUSIVE);
        store.noteRefusedReport(CHANGED);
        for (String guard : List.of(ERRORS, P95))
            assertThat(evaluate(guard).verdict()).as(guard).isEqualTo(Verdict.FAST_FAIL);
    }

    @Test
    void aCanaryThatWasIdleBefore_neitherFailsNorPasses() {
        report(CHANGED - HOUR, NOW, HANGING);

        assertThat(evaluate(ERRORS).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(evaluate(P95).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void withoutHistory_aHangingCanaryFails_butNotOneThatNeverSentTheMetric() {
        report(CHANGED, NOW, HANGING);
        assertThat(evaluate(ERRORS).verdict()).isEqualTo(Verdict.FAST_FAIL);

        sides.remove("a");
        sides.put("worker", ComparisonSide.CANARY);
        assertThat(evaluate(ERRORS).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void afterAChangeOfLeader_aSlowRelease_fails() {
        report(CHANGED, NOW, new Load(100, 1, 0.3));

        assertThat(evaluate(P95).verdict()).isEqualTo(Verdict.REGRESSION);
        assertThat(evaluate(P95).reason()).contains("without data from before");
        assertThat(evaluate(P95.replace("}", ", critical: false}")).verdict()).isEqualTo(Verdict.OK);
    }

    @Test
    void afterAChangeOfLeader_aHarmlessRelease_passes() {
        report(CHANGED, NOW, HEALTHY);

        assertThat(evaluate(P95 + "," + ERRORS).verdict()).isEqualTo(Verdict.OK);
    }

    @Test
    void metricsThatNobodySends_areNamed() {
        report(CHANGED, NOW, HEALTHY);
        offer(new Sample.Total(SeriesId.of("db_seconds_count", "a"), NOW, 1));
        offer(new Sample.Total(SeriesId.of("db_seconds_sum", "a"), NOW, 1));

        assertThat(problem(ERRORS)).isEmpty();
        assertThat(problem(ERRORS.replace("failed", "faild"))).contains("nearest names: failed_total");
        assertThat(problem(ERRORS.replace("requests", "calls"))).contains("no instance has sent calls_total");
        assertThat(problem(P95.replace("request_", "db_"))).contains("no buckets");
        String notYetCreated = ERRORS.replace("failed", "timeouts");
        assertThat(problem(notYetCreated)).contains("no instance has sent timeouts_total", "absentIsZero");
        assertThat(evaluate(notYetCreated).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(evaluate(notYetCreated.replace("}", ", absentIsZero: true}")).verdict())
                .isEqualTo(Verdict.OK);
        assertThat(problem(ERRORS.replace("failed_total", "'requests_total{code=\"500\"}'")))
                .contains("has the label code");
        assertThat(problem("default")).contains("no instance has sent http_server_requests_seconds");
        assertThat(evaluate("default").verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void chartsOfDefaultGuards_showEachGroup() {
        store.want(GuardMetrics.listHttpSelectors(), List.of());
        for (long at = CHANGED; at < NOW; at += 10_000) {
            for (String id : sides.keySet()) {
                boolean canary = id.equals("a");
                offerRequests(id, at, "count", "200", canary ? 40 : 100);
                offerRequests(id, at, "sum", "200", canary ? 20 : 10);
                if (canary) offerRequests(id, at, "count", "500", 10);
            }
        }

        assertThat(sample("default"))
                .as("errors, latency, throughput")
                .map(Double::floatValue)
                .containsExactly(0.2f, 0f, 0.5f, 0.1f, 5f, 10f);
    }

    @Test
    void fastRouteThatFails_movesNeitherTheChartNorTheVerdictOfLatency() {
        store.want(GuardMetrics.listHttpSelectors(), List.of());
        for (long at = CHANGED; at < NOW; at += 10_000) {
            for (String id : sides.keySet()) {
                offerRequests(id, at, "count", "200", 100);
                offerRequests(id, at, "sum", "200", id.equals("a") ? 30 : 40);
                Map<String, String> fast = Map.of("uri", "/tips", "status", id.equals("a") ? "500" : "200");
                offer(new Sample.Increase(SeriesId.of("http_server_requests_seconds_count", id, fast), at, 50));
                offer(new Sample.Increase(SeriesId.of("http_server_requests_seconds_sum", id, fast), at, 0.5));
            }
        }
        String latency = "{name: latency, http: latency}";

        assertThat(evaluate(latency).tiles().get(0).reason())
                .contains("-23%", "227 ms on the canaries, 294 ms on the baseline");
        assertThat(sample(latency)).map(each -> Math.round(each * 1_000)).containsExactly(227L, 294L);
    }

    @Test
    void chartOfAnExpression_showsTheMeanOfEachGroup() {
        report(CHANGED, NOW, new Load(100, 1, 0.3));

        assertThat(sample(P95).get(0)).isBetween(0.28, 0.32);
        assertThat(sample(P95).get(1)).isBetween(0.09, 0.11);
    }

    @Test
    void chartOfPromQl_showsTheResultForEachGroup() {
        String guard = "{name: q, promql: 'up{pod=~\"$group\"}', margin: 20%}";
        evaluate(guard);
        assertThat(sample(guard)).containsExactly(Double.NaN, Double.NaN);

        for (ExternalQuery each : store.external().listRegistered(NOW))
            store.external().record(each, NOW, new Reading(each.text().contains("b|c") ? 2 : 7, 1, 0, ""));

        assertThat(sample(guard)).containsExactly(7.0, 2.0);
    }

    private void offerRequests(String instance, long at, String suffix, String status, double increase) {
        SeriesId series =
                SeriesId.of("http_server_requests_seconds_" + suffix, instance, Map.of("status", status, "uri", "/"));
        offer(new Sample.Increase(series, at, increase));
    }

    /** Returns the canary's and the baseline's value of each guard. */
    private List<Double> sample(String guards) {
        return READER.guards("guards: [" + guards + "]").stream()
                .map(guard -> new GuardSampler(analyze()).sample(guard, 0))
                .flatMap(values -> Stream.of(values.canary(), values.baseline()))
                .toList();
    }

    private StageAnalysis analyze() {
        return new StageAnalysis(
                store,
                new ConnectedInstances(sides),
                new StageReadings.Change(CHANGED, CHANGED),
                Disturbances.NONE,
                NOW);
    }

    private String problem(String guard) {
        return GuardMetrics.findProblem(READER.guards("guards: [" + guard + "]").get(0), store.metricNames(NOW))
                .orElse("");
    }

    private StageVerdict evaluate(String guards) {
        int canaries = new ConnectedInstances(sides).on(ComparisonSide.CANARY).size();
        StageEvidence stage = new StageEvidence(
                List.of(), new StageEvidence.Canaries(canaries, canaries, 0, 0), List.of(), NOW - CHANGED, "");
        return analyze().evaluate(StageEvaluator.DEFAULT, READER.guards("guards: [" + guards + "]"), stage, Map.of());
    }

    /** Reports {@code canary} for the canaries and a healthy load for the others. The error counter exists only after an error. */
    private void report(long from, long to, Load canary) {
        store.want(
                List.of(Selector.of("requests_total"), Selector.of("failed_total"), Selector.of("request_seconds")),
                List.of());
        for (long at = from; at < to; at += 10_000) {
            for (Map.Entry<String, ComparisonSide> each : sides.entrySet()) {
                String id = each.getKey();
                Load load = each.getValue() == ComparisonSide.CANARY ? canary : HEALTHY;
                double[] seconds = {load.seconds() * (1 + 0.03 * StrictMath.sin(at / 7_000.0 + id.charAt(0)))};
                offer(new Sample.Increase(SeriesId.of("requests_total", id), at, load.requests()));
                offer(new Sample.Distribution(
                        SeriesId.of("request_seconds", id), at, seconds, new double[] {load.requests()}, false));
                if (load.failed() > 0) offer(new Sample.Increase(SeriesId.of("failed_total", id), at, load.failed()));
            }
        }
    }

    private void offer(Sample sample) {
        store.offer("prod/orders", sample, sample.atMillis());
    }
}
