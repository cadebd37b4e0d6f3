package dev.attune.health.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.bake.Bake;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.guards.GuardMetrics;
import dev.attune.health.guards.StageAnalysis;
import dev.attune.health.guards.StageReadings;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.model.rollout.Judgement;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.RequestMetric;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same harm in the metrics of different libraries, before both judges. */
final class ConventionsTest {
    private static final String LIBRARIES = """
            http_server_requests_seconds,         status,                    uri,         1
            http_server_requests_milliseconds,    status,                    uri,         1000
            http_server_request_duration_seconds, http_response_status_code, http_route,  1
            http_server_duration_milliseconds,    http_status_code,          http_route,  1000
            http_server_duration_milliseconds,    http_status_code,          http_target, 1000
            http_request_duration_seconds,        status_code,               route,       1
            http_request_duration_seconds,        code,                      handler,     1
            """;

    private final SignalStore store = new SignalStore("shop", SignalLimits.DEFAULT);
    private final TrafficLog log = new TrafficLog(Steps.DEFAULT, 170_000_000);
    private final TrafficRecorder recorder = new TrafficRecorder(log);

    ConventionsTest() {
        store.want(GuardMetrics.listHttpSelectors(), List.of());
        store.nameRequests(null, Conventions.listShapes(null));
        store.passRequestsTo(recorder);
    }

    @ParameterizedTest
    @CsvSource(textBlock = LIBRARIES)
    void failures_areFoundOnTheirRoute(String metric, String status, String route, double unit) {
        Consumer<String> good = id -> {
            send(metric, id, Map.of(status, "200", route, "/cart"), 500, unit * 0.02);
            send(metric, id, Map.of(status, "200", route, "/healthz"), 500, unit * 0.001);
        };
        Consumer<String> usual =
                good.andThen(id -> send(metric, id, Map.of(status, "200", route, "/pay"), 20, unit * 0.02));
        Consumer<String> bad = good.andThen(id -> send(metric, id, Map.of(status, "500", route, "/pay"), 20, 0));

        assertThat(runStage(usual, bad).result()).isEqualTo(Judgement.DOUBT);
        assertThat(runBake(usual, bad)).isEqualTo("WORSE: 100% of 480 requests to /pay got 5xx responses (before: 0%)");
    }

    @ParameterizedTest
    @CsvSource(textBlock = LIBRARIES)
    void durations_haveTheirUnit(String metric, String status, String route, double unit) {
        Consumer<String> usual = id -> send(metric, id, Map.of(status, "200", route, "/cart"), 100, unit * 0.002);
        Consumer<String> slower = id -> send(metric, id, Map.of(status, "200", route, "/cart"), 100, unit * 0.007);

        assertThat(runStage(usual, slower).reason()).contains("7 ms");
        assertThat(runBake(usual, slower))
                .startsWith("NO_HARM_SEEN: 6000 requests, 0% 5xx, 7.0 ms (before: 0% 5xx, 2.0 ms)");
    }

    @Test
    void metricWithoutAStatus_isNotJudged() {
        Consumer<String> any = id -> send("http_request_duration_seconds", id, Map.of("handler", "/cart"), 100, 0.02);

        assertThat(runStage(any, any).result()).isEqualTo(Judgement.NOT_JUDGED);
        assertThat(runBake(any, any)).startsWith("NOT_JUDGED: the metric of the requests has no HTTP status");
    }

    @Test
    void ownMetricWithOtherStatuses_isNotJudged_butItsSlownessIsFound() {
        RequestMetric own = RequestMetric.parse("calls_seconds,status,operation");
        recorder.nameRequests(own);
        store.want(own.selectors(), List.of());
        store.nameRequests(own, Conventions.listShapes(own));
        Consumer<String> usual = id -> send("calls_seconds", id, Map.of("status", "OK", "operation", "Pay"), 100, 0.02);
        Consumer<String> bad =
                id -> send("calls_seconds", id, Map.of("status", "UNAVAILABLE", "operation", "Pay"), 100, 0.02);
        Consumer<String> slow = id -> send("calls_seconds", id, Map.of("status", "OK", "operation", "Pay"), 100, 2);

        assertThat(runStage(usual, bad).result()).isEqualTo(Judgement.NOT_JUDGED);
        assertThat(runBake(usual, bad)).startsWith("NOT_JUDGED: the metric of the requests has no HTTP status");
        assertThat(runBake(usual, slow)).startsWith("WORSE");
    }

    @Test
    void resultWithoutRequests_namesTheTimersThatArrived() {
        Consumer<String> others = id -> {
            send("jvm_gc_pause_seconds", id, Map.of("cause", "full"), 1, 0.02);
            send("cache_load_seconds", id, Map.of("cache", "prices"), 1, 0.02);
            send("shop_requests_seconds", id, Map.of("status", "200"), 100, 0.02);
            log.noteReport(id);
            send("http_server_requests_seconds", id, Map.of("status", "200", "uri", "/healthz"), 1, 0.02);
            recorder.noteTimers(() -> store.metricNames(now()));
        };

        assertThat(runBake(others, others))
                .startsWith(
                        "NOT_JUDGED: no requests were reported, only shop_requests_seconds, cache_load_seconds (if");
    }

    private long now() {
        return log.step() * Steps.DEFAULT.millis();
    }

    private void send(String metric, String instance, Map<String, String> labels, int count, double duration) {
        store.offer("shop", new Sample.Increase(SeriesId.of(metric + "_count", instance, labels), now(), count), now());
        store.offer(
                "shop",
                new Sample.Increase(SeriesId.of(metric + "_sum", instance, labels), now(), count * duration),
                now());
    }

    @Test
    void newLeaderWithoutMetrics_doesNotBlameTheApplication() {
        var evidence = new StageEvidence(List.of(), new StageEvidence.Canaries(1, 1, 0, 0), List.of(), 180_000, "");
        var fleet = new ConnectedInstances(new TreeMap<>(Map.of("i0", ComparisonSide.CANARY)));
        var analysis =
                new StageAnalysis(store, fleet, new StageReadings.Change(now(), now()), Disturbances.NONE, now());
        var review = analysis.review(
                StageEvaluator.DEFAULT,
                CanaryJudge.GUARDS,
                evidence,
                Map.of(),
                analysis.readFleetHistory(),
                CanaryCondition.UNKNOWN);

        for (boolean hasHistory : List.of(false, true)) {
            var stage = new CanaryJudge.Stage(Set.of("i0"), log.step(), hasHistory, true, false);
            var decision = new CanaryJudge(log, log.step()).decide(review, log, stage);

            assertThat(decision.result()).isEqualTo(Judgement.NOT_JUDGED);
            assertThat(decision.reason()).contains(hasHistory ? "Actuator" : "the leader is new");
        }
    }

    private void passStep(Consumer<String> canary, Consumer<String> other) {
        canary.accept("i0");
        other.accept("i1");
        log.advanceTo(log.step() + 1);
    }

    private CanaryJudge.Decision runStage(Consumer<String> usual, Consumer<String> changed) {
        for (int i = 0; i < 80; i++) passStep(usual, usual);
        var fleet = new ConnectedInstances(
                new TreeMap<>(Map.of("i0", ComparisonSide.CANARY, "i1", ComparisonSide.BASELINE)));
        var change = new StageReadings.Change(now(), now());
        long first = log.step();
        var before = new StageAnalysis(store, fleet, change, Disturbances.NONE, now()).readFleetHistory();
        CanaryJudge judge = new CanaryJudge(log, first);
        for (int steps = 0; ; steps++) {
            var evidence = new StageEvidence(
                    List.of(), new StageEvidence.Canaries(1, 1, 0, 0), List.of(), steps * 10_000L, "");
            var review = new StageAnalysis(store, fleet, change, Disturbances.NONE, now())
                    .review(
                            StageEvaluator.DEFAULT,
                            CanaryJudge.GUARDS,
                            evidence,
                            Map.of(),
                            before,
                            CanaryCondition.UNKNOWN);
            var decision =
                    judge.decide(review, log, new CanaryJudge.Stage(Set.of("i0"), first, true, steps >= 18, false));
            if (decision.result() != Judgement.WAITING) return decision;
            passStep(changed, usual);
        }
    }

    private String runBake(Consumer<String> usual, Consumer<String> changed) {
        for (int i = 0; i < 80; i++) passStep(usual, usual);
        Bake bake = new Bake(log, log.step(), null);
        bake.takeEffect(log, 1, log.step(), Bake.DEFAULT_STEPS, false);
        bake.takeVerdicts();
        while (true) {
            passStep(changed, changed);
            bake.check(log, Bake.Deaths.NONE);
            var verdict = bake.takeVerdicts().get(1L);
            if (verdict != null) return verdict.result() + ": " + verdict.detail();
        }
    }
}
