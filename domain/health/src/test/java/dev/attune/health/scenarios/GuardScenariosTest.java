package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.scenarios.SimulatedRelease.Kind;
import dev.attune.health.scenarios.SimulatedRelease.Past;
import dev.attune.health.scenarios.SimulatedRelease.Result;
import dev.attune.signals.statistic.Moments;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the default guards on services with a troubled past. {@code -Dattune.releases=300} prints the table of benchmarks.md. */
@Tag("full")
class GuardScenariosTest {
    private static final int RELEASES = Integer.getInteger("attune.releases", 44);
    private static final int FIRST_SEED = Integer.getInteger("attune.seed", 0);

    @Test
    @DisplayName(
            "guard-needs-evidence: at most 1% of harmful releases are committed, and none that fails a fifth of the requests")
    void harmfulReleases_areNotCommitted() {
        List<Result> results = run(Kind.HARMFUL, Result::isRolledBack);

        assertThat(count(results, Result::isCommitted)).isLessThanOrEqualTo(RELEASES / 100);
        assertThat(count(results, each -> each.isCommitted() && each.failedShare() >= 0.2))
                .isZero();
        assertThat(count(results, Result::isRolledBack)).isGreaterThanOrEqualTo(RELEASES * 95 / 100);
    }

    @Test
    @DisplayName("guard-fair: at least 95% of harmless releases are committed, and at most 1% are rolled back")
    void harmlessReleases_areCommitted() {
        assertCommitted(run(Kind.HARMLESS, Result::isCommitted));
    }

    @Test
    void repairs_areCommitted() {
        assertCommitted(run(Kind.REPAIR, Result::isCommitted));
    }

    private static void assertCommitted(List<Result> results) {
        assertThat(count(results, Result::isCommitted)).isGreaterThanOrEqualTo(RELEASES * 95 / 100);
        assertThat(count(results, Result::isRolledBack)).isLessThanOrEqualTo(RELEASES / 100);
    }

    private static List<Result> run(Kind kind, Predicate<Result> isRight) {
        List<Result> results = IntStream.range(FIRST_SEED, FIRST_SEED + RELEASES)
                .mapToObj(seed -> new SimulatedRelease(kind, seed).run())
                .toList();
        results.stream().filter(isRight.negate()).forEach(each -> System.out.println(kind + " " + each));
        System.out.printf("| %s | committed | rolled back | paused | seconds: median, 95th percentile |%n", kind);
        for (Past past : Past.values())
            printRow(
                    past.name(),
                    results.stream().filter(each -> each.past() == past).toList());
        printRow("all", results);
        return results;
    }

    private static void printRow(String name, List<Result> results) {
        double[] seconds = results.stream().mapToDouble(Result::seconds).toArray();
        System.out.printf(
                "| %s | %d | %d | %d | %.0f, %.0f |%n",
                name.toLowerCase(Locale.ROOT).replace('_', ' '),
                count(results, Result::isCommitted),
                count(results, Result::isRolledBack),
                count(results, each -> !each.isCommitted() && !each.isRolledBack()),
                Moments.median(seconds),
                Moments.quantile(seconds, 0.95));
    }

    private static int count(List<Result> results, Predicate<Result> which) {
        return (int) results.stream().filter(which).count();
    }
}
