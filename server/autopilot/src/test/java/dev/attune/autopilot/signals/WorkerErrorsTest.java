package dev.attune.autopilot.signals;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.model.signal.LogLine;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.SignalStore.Room;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three instances of a worker log an error for each job while they have a value. */
final class WorkerErrorsTest {
    private static final SignalScope SCOPE = new SignalScope("prod", "worker");
    private static final List<String> INSTANCES = List.of("w0", "w1", "w2");
    private static final long WHOLE_MINUTE_MILLIS = 1_700_000_400_000L;

    private Steps steps = Steps.DEFAULT;
    private long nowMillis = WHOLE_MINUTE_MILLIS;
    private AppSignals signals = new AppSignals(SCOPE, steps, nowMillis);
    private int applications = 1;

    /** Runs a test of nine steps, and returns whether it fails. */
    private boolean test(String canary, BiPredicate<String, Integer> logsInSecond) {
        Map<String, ComparisonSide> sides = new TreeMap<>();
        INSTANCES.forEach(
                each -> sides.put(each, each.equals(canary) ? ComparisonSide.CANARY : ComparisonSide.BASELINE));
        signals.watchErrors("write", sides, WHOLE_MINUTE_MILLIS);
        for (int second = 1; second <= 90; second++) {
            nowMillis += steps.scale(1_000);
            for (String each : INSTANCES) if (logsInSecond.test(each, second)) logError(each);
        }
        var canaries = new StageEvidence.Canaries(applications, applications, 0, 0);
        var evidence = new StageEvidence(List.of(), canaries, signals.newErrors("write"), 90_000, "");
        signals.unwatchErrors("write", nowMillis);
        nowMillis += steps.times(4);
        return StageEvaluator.DEFAULT.evaluate(evidence).verdict().rollsBack();
    }

    private boolean test(String canary, int jobSeconds) {
        return test(canary, (instance, second) -> instance.equals(canary) && second % jobSeconds == 0);
    }

    private void logError(String instance) {
        var batch = new SignalBatch(
                new SignalOrigin(SCOPE, instance, new TreeMap<>(), "sdk"),
                List.of(),
                List.of(new LogLine(0, "ERROR", "no such bucket")));
        signals.take(batch, instance, true, new Room(1 << 20, 1 << 20, 1 << 20, 1 << 20), nowMillis);
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 2_000, 10_000})
    void errorOfEveryJob_failsBothTests_withAnyMetricStep(int stepMillis) {
        steps = new Steps(stepMillis);
        signals = new AppSignals(SCOPE, steps, nowMillis);

        assertThat(test("w0", 2)).isTrue();
        assertThat(test("w1", 2)).isTrue();
    }

    @Test
    void errorThatFailedATest_needsFewerLinesInTheNext() {
        assertThat(test("w0", 30)).isTrue();
        assertThat(test("w1", 35)).isTrue();
    }

    @Test
    void errorOfASharedFile_failsTheOneCanaryOfItsApplication() {
        applications = 2;

        assertThat(test("w0", 2)).isTrue();
    }

    @Test
    void secondTest_passesWithOneLine_orIfOthersHaveTheErrorToo() {
        assertThat(test("w0", 2)).isTrue();

        assertThat(test("w1", 80)).isFalse();
        assertThat(test("w1", (instance, second) -> !instance.equals("w0") && second > 60))
                .isFalse();
    }

    @Test
    void burstOrRareError_failsNoTest() {
        assertThat(test("w0", (instance, second) -> instance.equals("w0") && second > 50 && second < 70))
                .isFalse();
        assertThat(test("w1", 40)).isFalse();
    }
}
