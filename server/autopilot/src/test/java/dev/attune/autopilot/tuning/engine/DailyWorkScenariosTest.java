package dev.attune.autopilot.tuning.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Documents;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.delivery.rollouts.RolloutRequest;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.signals.statistic.Moments;
import dev.attune.tuning.plant.Scenario;
import dev.attune.tuning.plant.ScenarioRun;
import dev.attune.tuning.plant.ServiceModel;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the tuning scenarios on the real engine, write pipeline and rollouts, in virtual time, while people work on the same file. Prints rows of
 * the table in benchmarks.md. {@code -Dattune.seeds} sets the runs.
 */
@Tag("full")
@OnlyInLongRun
class DailyWorkScenariosTest {
    private static final int SEEDS = Integer.getInteger("attune.seeds", 1);
    private static final int STEPS = Scenario.SECONDS / ServiceModel.STEP_SECONDS;
    private static final int EVENT_STEPS = 96;

    enum Event {
        ROLLOUT,
        ROLLBACK,
        NEW_DECLARED_VALUE,
        METRICS_STOP
    }

    @ParameterizedTest
    @CsvSource({
        "POOL_TOO_SMALL, ROLLOUT",
        "RATE_LIMIT, ROLLOUT",
        "POOL_TOO_SMALL, ROLLBACK",
        "RATE_LIMIT, ROLLBACK",
        "POOL_TOO_SMALL, NEW_DECLARED_VALUE",
        "POOL_TOO_SMALL, METRICS_STOP",
        "RATE_LIMIT, METRICS_STOP"
    })
    void tuning_goesOn(Scenario.Kind kind, Event event) {
        // The untuned pool has no good responses to compare with.
        boolean againstUntuned = event == Event.METRICS_STOP && kind == Scenario.Kind.RATE_LIMIT;
        ToDoubleFunction<ScenarioRun> figure = againstUntuned ? ScenarioRun::ofDeclared : ScenarioRun::ofBest;
        double target = againstUntuned ? 0.98 : 0.95;
        double[] hour = new double[SEEDS];
        double[] during = new double[SEEDS];
        for (int seed = 0; seed < SEEDS; seed++) {
            Scenario scenario = Scenario.of(kind, seed);
            int start = chooseStart(scenario, event) / ServiceModel.STEP_SECONDS;
            double[] good = run(
                    scenario,
                    kind == Scenario.Kind.RATE_LIMIT ? "k" : "spring.datasource.hikari.maximum-pool-size",
                    event,
                    start);
            hour[seed] = figure.applyAsDouble(ScenarioRun.compare(scenario, good, 0, STEPS));
            during[seed] = figure.applyAsDouble(
                    ScenarioRun.compare(scenario, good, start, Math.min(STEPS, start + EVENT_STEPS)));
        }
        System.out.printf("| %s, %s | %s | %s |%n", kind, event, describe(during, target), describe(hour, target));

        assertThat(Moments.median(hour)).isGreaterThanOrEqualTo(target);
    }

    /** Returns a bad second for the event: just before the key must move, or when the pool depends on its tuned size. */
    private static int chooseStart(Scenario scenario, Event event) {
        if (scenario.recoverySecond() > 0) return scenario.recoverySecond() - 30;
        return event == Event.ROLLOUT ? 280 : 1_500;
    }

    private static double[] run(Scenario scenario, String key, Event event, int start) {
        try (TuningFixture fixture = new TuningFixture()) {
            TuningHost host = fixture.host(1);
            fixture.fleet(ServiceModel.IDS, () -> {});
            fixture.put(TuningFixture.FILE, toContent(key, scenario.declared(), "hello"));
            fixture.put(TuningFixture.POLICIES, scenario.policyText());
            ServiceModel model = scenario.models().get();
            double[] good = new double[STEPS];
            for (int step = 0; step < STEPS; step++) {
                if (step == start) begin(fixture, event, key, scenario.declared());
                host.runIteration();
                fixture.settle(ServiceModel.IDS);
                if (event == Event.ROLLOUT && step >= start && step < start + EVENT_STEPS)
                    assertThat(fixture.pointer().findRollout())
                            .as("the rollout goes on")
                            .isPositive();
                good[step] = model.step(
                        step * ServiceModel.STEP_SECONDS,
                        readValue(fixture, key),
                        new ServiceModel.Report(fixture.millis.get(), fixture.signals::offer));
                fixture.millis.addAndGet(ServiceModel.STEP_SECONDS * 1_000L);
            }
            return good;
        }
    }

    private static void begin(TuningFixture fixture, Event event, String key, int declared) {
        switch (event) {
            case ROLLOUT -> {
                Strategy stages = new Strategy.Progressive(
                        List.of(Stage.count(1, EVENT_STEPS * 1_000L * ServiceModel.STEP_SECONDS, false)),
                        Strategy.Tolerance.NONE,
                        30_000,
                        30_000,
                        Strategy.Progressive.Undecided.PAUSE,
                        30_000);
                FileEdit edit = new FileEdit.Put(
                        TuningFixture.FILE, ReleaseMetadata.ANY_BASE, Bytes.utf8(toContent(key, declared, "hi")));
                fixture.services
                        .rollouts()
                        .start(
                                "prod",
                                new RolloutRequest(stages, "", "", 20_000, RolloutRequest.Taken.REFUSE, ""),
                                RolloutRequest.Source.of(List.of(edit), false),
                                "ana");
            }
            case ROLLBACK -> {
                fixture.put(TuningFixture.FILE, toContent(key, declared, "wrong"));
                fixture.files.publisher().rollback(TuningFixture.ANA, TuningFixture.FILE, 1, WriteOptions.because(""));
            }
            case NEW_DECLARED_VALUE -> fixture.put(TuningFixture.FILE, toContent(key, declared + 1, "hello"));
            case METRICS_STOP -> fixture.signals.silent(true);
        }
    }

    private static String toContent(String key, int value, String greeting) {
        return key + ": " + value + "\ngreeting: " + greeting + "\n";
    }

    /** Returns the value of the key, which the canary of a rollout must have too. */
    private static double readValue(TuningFixture fixture, String key) {
        Pointer pointer = fixture.pointer();
        List<String> values = ServiceModel.IDS.stream()
                .map(id -> pointer.releaseFor(InstanceSpec.of(id, "prod", "orders")))
                .distinct()
                .map(release -> fixture.files
                        .policyCache()
                        .release(TuningFixture.FILE, release)
                        .text())
                .map(text -> Objects.requireNonNull(Documents.keys(TuningFixture.FILE.file(), text))
                        .getOrDefault(key, ""))
                .distinct()
                .toList();
        assertThat(values).hasSize(1);
        return Double.parseDouble(values.get(0));
    }

    private static String describe(double[] shares, double target) {
        double[] sorted = Arrays.stream(shares).sorted().toArray();
        return String.format(
                Locale.ROOT,
                "%.2f (%.2f–%.2f), %d",
                Moments.median(sorted),
                sorted[0],
                sorted[SEEDS - 1],
                Arrays.stream(sorted).filter(each -> each < target).count());
    }
}
