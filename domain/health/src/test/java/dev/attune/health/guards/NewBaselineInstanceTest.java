package dev.attune.health.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The default guards when one of two baseline instances is new, and still slow. Times are seconds from the release. */
class NewBaselineInstanceTest {
    private static final List<GuardSpec> GUARDS = List.copyOf(GuardSpec.Http.defaults());
    private static final long RELEASE_MILLIS = 1_700_000_400_000L;
    private static final int NOW = 110;
    private static final int REQUESTS_PER_STEP = 50;

    private int knownFrom = -600;
    private int canaryRequestsPerStep = REQUESTS_PER_STEP;

    @ParameterizedTest
    @ValueSource(ints = {-600, 0})
    void unchangedThroughput_isAsExpected_withAndWithoutHistory(int from) {
        knownFrom = from;

        assertThat(evaluate("throughput", 80).reason()).contains("+0%").endsWith("450 completed, 450 expected");
    }

    @Test
    void dropInThroughput_isNotHidden() {
        canaryRequestsPerStep = 16;

        assertThat(evaluate("throughput", 80).verdict()).isEqualTo(Verdict.REGRESSION);
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 80})
    void latency_showsTheInstancesThatItCompared(int started) {
        // The histogram stores 100 ms as 99.5.
        assertThat(evaluate("latency", started).reason())
                .contains("+0%")
                .endsWith("99.5 ms on the canaries, 99.5 ms on the baseline");
    }

    @ParameterizedTest
    @CsvSource({"-100, 500", "-320, 1000"})
    void errors_leaveOutAnInstanceThatStartedShortlyBeforeTheRelease(int started, int counted) {
        assertThat(evaluate("errors", started).reason()).endsWith("0 in " + counted + " on the baseline");
    }

    private GuardVerdict evaluate(String guard, int started) {
        SignalStore store = new SignalStore("orders", SignalLimits.DEFAULT);
        store.want(HttpMetrics.selectors(), List.of());
        for (int at = knownFrom + 5; at < NOW; at += 10) {
            report(store, "canary", at, at < 0 ? REQUESTS_PER_STEP : canaryRequestsPerStep, 0.1);
            report(store, "old", at, REQUESTS_PER_STEP, 0.1);
            if (at > started) report(store, "new", at, REQUESTS_PER_STEP, 0.4);
        }
        ConnectedInstances fleet = new ConnectedInstances(new TreeMap<>(Map.of(
                "canary", ComparisonSide.CANARY, "old", ComparisonSide.BASELINE, "new", ComparisonSide.BASELINE)));
        StageReadings.Change change = new StageReadings.Change(RELEASE_MILLIS, RELEASE_MILLIS);
        StageEvidence stage =
                new StageEvidence(List.of(), new StageEvidence.Canaries(1, 1, 0, 0), List.of(), NOW * 1_000L, "");
        StageAnalysis analysis =
                new StageAnalysis(store, fleet, change, Disturbances.NONE, RELEASE_MILLIS + NOW * 1_000L);
        return analysis.evaluate(StageEvaluator.DEFAULT, GUARDS, stage, Map.of()).tiles().stream()
                .filter(each -> each.guard().equals(guard))
                .findFirst()
                .orElseThrow();
    }

    private static void report(SignalStore store, String instance, int at, int requests, double seconds) {
        long millis = RELEASE_MILLIS + at * 1_000L;
        SeriesId series = SeriesId.of("http_server_requests_seconds", instance, Map.of("uri", "/", "status", "200"));
        store.offer(
                "orders",
                new Sample.Distribution(series, millis, new double[] {seconds}, new double[] {requests}, false),
                millis);
    }
}
