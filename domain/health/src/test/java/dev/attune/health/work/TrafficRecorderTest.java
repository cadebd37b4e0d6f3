package dev.attune.health.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.bake.Bake;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.health.compare.Harm;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.Steps;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application with OpenTelemetry's defaults: cumulative histograms, once a minute, and a series only after its first request. */
final class TrafficRecorderTest {
    private static final long FIRST_STEP = 170_000_000;
    private static final double[] BUCKETS = {0.005, 0.05};

    private final SignalStore store = new SignalStore("shop", SignalLimits.DEFAULT);
    private final TrafficLog log = new TrafficLog(Steps.DEFAULT, FIRST_STEP);
    private final Map<SeriesId, Double> totals = new LinkedHashMap<>();

    TrafficRecorderTest() {
        store.nameRequests(null, Conventions.listShapes(null));
        store.passRequestsTo(new TrafficRecorder(log));
    }

    private void passStep(String status) {
        totals.merge(name("/orders", status), 20.0, Double::sum);
        totals.merge(name("/healthz", "200"), 100.0, Double::sum);
        long millis = log.step() * Steps.DEFAULT.millis();
        if (log.step() % 6 == 0)
            totals.forEach((id, count) -> store.offer(
                    "shop", new Sample.Distribution(id, millis, BUCKETS, new double[] {0, count}, true), millis));
        log.advanceTo(log.step() + 1);
    }

    private static SeriesId name(String route, String status) {
        return SeriesId.of(
                "http_server_request_duration_seconds",
                "i1",
                Map.of("http_route", route, "http_response_status_code", status));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void totalFailure_isFoundWithinThreeMinutes_whereverTheWriteFallsBetweenTwoExports(int offset) {
        for (int i = 0; i < 60 + offset; i++) passStep("200");
        Bake bake = new Bake(log, log.step(), null);
        bake.takeEffect(log, 1, log.step(), Bake.DEFAULT_STEPS, false);

        for (int i = 0; i < 18; i++) {
            passStep("500");
            bake.check(log, Bake.Deaths.NONE);
        }

        assertThat(bake.finding().orElseThrow().harm())
                .extracting(Harm::symptom, Harm::before, Harm::count)
                .containsExactly(Symptom.FAILS, 0.0, 240L);
    }

    @Test
    void harmlessWrite_isJudged_andTheTimeBetweenExportsIsNoSilence() {
        for (int i = 0; i < 400; i++) passStep("200");
        Bake bake = new Bake(log, log.step(), null);
        bake.takeEffect(log, 1, log.step(), Bake.DEFAULT_STEPS, false);

        for (int i = 0; i <= Bake.DEFAULT_STEPS; i++) {
            passStep("200");
            bake.check(log, Bake.Deaths.NONE);
        }

        assertThat(bake.takeVerdicts())
                .containsExactly(Map.entry(
                        1L,
                        new BakeVerdict(
                                BakeVerdict.Result.NO_HARM_SEEN,
                                "600 requests, 0% 5xx, 50 ms (before: 0% 5xx, 50 ms)"
                                        + "; no log arrived, so new errors were not checked")));
    }
}
