package dev.attune.tuning.plant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.tuning.statistic.Moments;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares policies with fixed values, and prints a row of the table in benchmarks.md. {@code -Dattune.seeds} sets the runs. */
@Tag("full")
class TuningScenariosTest {
    private static final int SEEDS = Integer.getInteger("attune.seeds", 3);

    @ParameterizedTest
    @EnumSource
    void tuning_isNoWorseThanTheDeclaredValue_andNearTheBestOne(Scenario.Kind kind) {
        List<ScenarioRun> runs = LongStream.range(0, SEEDS)
                .mapToObj(seed -> ScenarioRun.of(Scenario.of(kind, seed)))
                .toList();
        System.out.printf(
                "| %s | %s | %s | %s | %s |%n",
                kind,
                describe(runs, ScenarioRun::ofDeclared, "%.2f") + ", "
                        + runs.stream().filter(each -> each.ofDeclared() < 0.98).count(),
                describe(runs, ScenarioRun::ofBest, "%.2f") + ", "
                        + runs.stream().filter(each -> each.ofBest() < 0.95).count(),
                describe(runs, ScenarioRun::recoverySeconds, "%.0f") + ", "
                        + runs.stream()
                                .filter(each -> each.recoverySeconds() > 120)
                                .count(),
                describe(runs, each -> each.changes().size(), "%.0f"));

        assertThat(median(runs, ScenarioRun::ofDeclared)).as("%s", runs).isGreaterThanOrEqualTo(0.98);
        if (kind.improves)
            assertThat(median(runs, ScenarioRun::ofBest)).as("%s", runs).isGreaterThanOrEqualTo(0.95);
        double recovery = median(runs, ScenarioRun::recoverySeconds);
        if (!Double.isNaN(recovery)) assertThat(recovery).as("%s", runs).isLessThanOrEqualTo(120);
    }

    private static double median(List<ScenarioRun> runs, ToDoubleFunction<ScenarioRun> figure) {
        return Moments.median(runs.stream().mapToDouble(figure).toArray());
    }

    private static String describe(List<ScenarioRun> runs, ToDoubleFunction<ScenarioRun> figure, String format) {
        double[] sorted = runs.stream().mapToDouble(figure).sorted().toArray();
        return String.format(
                Locale.ROOT,
                format + " (" + format + "–" + format + ")",
                median(runs, figure),
                sorted[0],
                sorted[sorted.length - 1]);
    }
}
