package dev.attune.autopilot.tuning.engine;

import static dev.attune.autopilot.tuning.engine.TuningFixture.ANA;
import static dev.attune.autopilot.tuning.engine.TuningFixture.FILE;
import static dev.attune.autopilot.tuning.engine.TuningFixture.POLICIES;
import static dev.attune.autopilot.tuning.engine.TuningFixture.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.tuning.PolicyMeasurements;
import dev.attune.autopilot.tuning.api.NewestDecisions;
import dev.attune.autopilot.tuning.describe.PolicyDescriptionService;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.Bytes;
import dev.attune.model.config.Audience;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.delivery.rollouts.RolloutRequest;
import dev.attune.services.files.tuned.ManualValue;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A threshold policy whose window is a third of its tick, and the people who work on its file. */
class ThresholdIncidentTest {
    private static final String POLICY = """
            kind: TuningPolicy
            metadata: {name: queue, app: orders}
            spec:
              mode: auto
              key: queue.size
              steps: {when: 'min(heap, 10s) > 0.8', for: 0s, set: %s}
              return: {for: 2m}
            """;

    private final TuningFixture fixture = new TuningFixture();
    private final TuningHost host = fixture.host(1);

    @AfterEach
    void close() {
        fixture.close();
    }

    private void start(String declared, String tuned) {
        fixture.put(FILE, "queue.size: " + declared + "\n");
        fixture.put(POLICIES, POLICY.formatted(tuned));
        fixture.steps(host, 9);
    }

    /** Fills exactly one metric step, and lasts two ticks in all. */
    private void burst() {
        fixture.signals.level("heap", 0.9);
        fixture.steps(host, 2);
        fixture.signals.level("heap", 0.5);
        fixture.steps(host, 4);
    }

    private void beginIncident(String declared, String tuned) {
        start(declared, tuned);
        fixture.signals.level("heap", 0.9);
        fixture.steps(host, 9);
        assertThat(fixture.value()).isEqualTo(tuned);
    }

    private void recover() {
        fixture.signals.level("heap", 0.5);
        fixture.steps(host, 30);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void burstBetweenTwoTicks_firesAndInterruptsTheRecovery(int offset) {
        start("large", "small");
        fixture.steps(host, offset);

        for (int i = 0; i < 6; i++) {
            burst();
            assertThat(fixture.value()).isEqualTo("small");
        }
        assertThat(fixture.pointer().latest()).isEqualTo(2);

        recover();
        assertThat(fixture.value()).isEqualTo("large");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "large, small", "256, 200"})
    void fileDeclaresTheTunedValue_itStaysAfterTheRecovery(String declared, String tuned) {
        beginIncident(declared, tuned);

        fixture.put(FILE, "queue.size: " + tuned + "\n");
        recover();

        assertThat(fixture.value()).isEqualTo(tuned);
        assertThat(fixture.decisions(QUEUE))
                .allMatch(each -> fixture.views.replays(QUEUE, each).orElseThrow());
    }

    @Test
    void keyIsSetToTheTunedValue_itIsPinnedAndStaysAfterThePin() {
        beginIncident("large", "small");

        fixture.files.publisher().set(ANA, FILE, "queue.size", "small", WriteOptions.because(""));
        recover();
        assertThat(fixture.newest(QUEUE).said().code()).isEqualTo("PINNED");

        fixture.millis.addAndGet(ManualValue.PIN_MILLIS);
        recover();
        assertThat(fixture.newest(QUEUE).said().code()).isEmpty();
        assertThat(fixture.value()).isEqualTo("small");
    }

    @Test
    void rolloutOfAnotherKey_isNoChangeOfTheTunedKey() {
        List<String> ids = List.of("i0", "i1");
        start("large", "small");
        fixture.fleet(ids, () -> fixture.settle(ids));
        fixture.steps(host, 1);
        Strategy stages = new Strategy.Progressive(
                List.of(Stage.count(1, 200_000, false)),
                Strategy.Tolerance.NONE,
                30_000,
                30_000,
                Strategy.Progressive.Undecided.PAUSE,
                30_000);
        FileEdit edit = new FileEdit.Put(FILE, ReleaseMetadata.ANY_BASE, Bytes.utf8("queue.size: large\ncolor: red\n"));
        fixture.services
                .rollouts()
                .start(
                        "prod",
                        new RolloutRequest(stages, "", "", 20_000, RolloutRequest.Taken.REFUSE, ""),
                        RolloutRequest.Source.of(List.of(edit), false),
                        "ana");

        fixture.signals.level("heap", 0.9);
        fixture.steps(host, 30);

        assertThat(fixture.read().release().text().toUtf8()).contains("small", "red");
        assertThat(new NewestDecisions(fixture.views).listOfKey(ANA, FILE, "queue.size", 100))
                .as("outcomes of a manual change")
                .filteredOn(each -> !each.by().equals(QUEUE.principal()))
                .isEmpty();
    }

    @Test
    void description_hasTheDeclaredValue_andTheMeasurementsOfTheCurrentExpression() {
        beginIncident("large", "small");
        var descriptions = new PolicyDescriptionService(fixture.reads, fixture.views, fixture.files.policyCache());

        assertThat(descriptions.describe(ANA, QUEUE).declared()).isEqualTo("large");
        fixture.put(POLICIES, POLICY.formatted("tiny"));
        assertThat(descriptions.listMeasurements(ANA, QUEUE, 100).points())
                .map(PolicyMeasurements.Point::value)
                .containsSubsequence(0.0, 1.0)
                .endsWith(1.0);
        fixture.put(POLICIES, POLICY.formatted("tiny").replace("heap", "errors"));
        assertThat(descriptions.listMeasurements(ANA, QUEUE, 100).points()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"medium, true", "large, false"})
    void canaryRule_isNamedOnlyIfItOverridesTheKey(String value, boolean isNamed) {
        beginIncident("large", "small");
        GrayDraft rule = new GrayDraft("dark", new Audience(Set.of(), List.of(), Map.of(), Audience.EVERYONE), -1, "");
        fixture.files
                .canaries()
                .put(ANA, FILE, rule, Bytes.utf8("queue.size: " + value + "\ntheme: dark\n"), WriteOptions.because(""));
        fixture.settle(List.of("i1"));

        fixture.steps(host, 3);

        assertThat(fixture.newest(QUEUE).said().sentence().endsWith("A canary rule overrides the key on i1."))
                .isEqualTo(isNamed);
    }

    @Test
    void changeThatLooksWorseWithoutProof_isWatchedUntilItIsProven() {
        fixture.put(FILE, "queue.size: large\n");
        fixture.put(
                POLICIES,
                POLICY.formatted("small") + "  guards: [{name: errors, counts: [failed_total, requests_total]}]\n");
        fixture.fleet(List.of("i0"), () -> {
            long now = fixture.millis.get();
            boolean fails = "small".equals(fixture.value()) && now % 30_000 == 0;
            fixture.signals.offer(new Sample.Increase(SeriesId.of("requests_total", "i0"), now, 5));
            fixture.signals.offer(new Sample.Increase(SeriesId.of("failed_total", "i0"), now, fails ? 1 : 0));
        });
        fixture.steps(host, 36);
        fixture.signals.level("heap", 0.9);

        fixture.steps(host, 27);
        assertThat(fixture.value()).isEqualTo("small");
        fixture.steps(host, 45);
        assertThat(fixture.value()).isEqualTo("large");
    }
}
