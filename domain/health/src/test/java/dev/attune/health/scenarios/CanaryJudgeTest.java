package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.canary.CanaryJudge.Result;
import dev.attune.signals.statistic.Moments;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Protected writes in the shop of the guards' scenarios. {@code -Dattune.releases=1000} prints the table of benchmarks.md. */
final class CanaryJudgeTest {
    private static final int RELEASES = Integer.getInteger("attune.releases", 48);
    private static final int FIRST_SEED = Integer.getInteger("attune.seed", 0);
    private static final String ALL = "";

    private record Ending(RouteScenario scenario, Result result, int seconds) {}

    @Test
    @Tag("full")
    void harmfulWrites_areStoppedOnTheCanary() {
        assertThat(count(run(RouteScenario.HARMFUL), Result.FAILED)).isGreaterThanOrEqualTo(RELEASES * 80L / 100);
    }

    @Test
    @Tag("full")
    void harmlessWrites_areReleased() {
        List<Ending> endings = run(RouteScenario.HARMLESS_IN_A_STAGE);

        // The stage cannot tell an outage that lasts until its deadline, or a job's new errors, from harm.
        assertThat(endings)
                .filteredOn(each -> each.result == Result.FAILED
                        && !RouteScenario.OUTAGES.contains(each.scenario)
                        && !each.scenario.equals(RouteScenario.FAILING_JOB))
                .hasSizeLessThanOrEqualTo(RELEASES / 100);
    }

    @Test
    void harmlessWriteOnABusyService_takes90Seconds() {
        SimulatedShop shop = shop(20, x -> {});

        assertThat(shop.runProtected().result()).isEqualTo(Result.PASSED);
        assertThat(shop.seconds()).isEqualTo(90);
    }

    @Test
    void doubt_rollsBack() {
        assertThat(shop(20, x -> x.when(x.hasRelease, () -> x.answer(ALL, 302, 1)))
                        .runProtected())
                .matches(each -> each.result() == Result.FAILED && each.reason().contains("redirect"));
    }

    @Test
    void routeThatHangsOnTheCanary_rollsBackAtTheDeadline() {
        assertThat(shop(20, x -> x.when(x.hasRelease, () -> x.hang("GET /items/{id}")))
                        .runProtected()
                        .result())
                .isEqualTo(Result.FAILED);
    }

    @Test
    void harmToBothGroups_rollsBackAtTheDeadline() {
        SimulatedShop shop = shop(20, x -> x.when(x.time > 0, () -> x.answer(ALL, 500, 0.4)));

        assertThat(shop.runProtected())
                .matches(each -> each.result() == Result.FAILED && each.reason().contains("5xx"));
        assertThat(shop.seconds()).isEqualTo(180);
    }

    @Test
    void afterADeployment_clearHarmIsStopped_andTheRestIsNotCalledPassed() {
        SimulatedShop broken =
                shop(20, x -> x.when(x.hasRelease, () -> x.answer(ALL, 403, 1))).afterDeployment();
        assertThat(broken.runProtected().result()).isEqualTo(Result.FAILED);
        assertThat(broken.seconds()).isLessThanOrEqualTo(90);

        assertThat(shop(20, x -> {}).afterDeployment().runProtected())
                .matches(each ->
                        each.result() == Result.NOT_JUDGED && each.reason().contains("version 2"));
    }

    @Test
    void harmThatBeganBeforeTheFirstLook_isNoEarlierIncident() {
        SimulatedShop shop = shop(20, x -> x.when(x.hasRelease, () -> x.answer(ALL, 500, 0.4)))
                .afterDeployment();

        assertThat(shop.runProtected(40).result()).isEqualTo(Result.FAILED);
    }

    @Test
    void afterADeployment_aShortOutageOfAllInstances_isNotBlamedOnTheCanary() {
        SimulatedShop shop = shop(20, x -> x.when(x.time > 25 && x.time < 105, () -> x.answer(ALL, 401, 1)))
                .afterDeployment();

        assertThat(shop.runProtected().result()).isEqualTo(Result.NOT_JUDGED);
    }

    @Test
    void quietApplication_isNotWaitedFor() {
        SimulatedShop shop = shop(0.03, x -> {});

        assertThat(shop.runProtected())
                .matches(each ->
                        each.result() == Result.NOT_JUDGED && each.reason().contains("too few requests"));
        assertThat(shop.seconds()).isZero();
    }

    private static SimulatedShop shop(double rate, Consumer<ShopSecond> effect) {
        return new SimulatedShop(
                new RouteScenario("", 3, effect), new SimulatedShop.Size(3, rate, 0), new SplittableRandom(1));
    }

    private static List<Ending> run(List<RouteScenario> scenarios) {
        List<Ending> endings = new ArrayList<>();
        for (int seed = FIRST_SEED; seed < FIRST_SEED + RELEASES; seed++) {
            RouteScenario scenario = scenarios.get(seed % scenarios.size());
            SplittableRandom random = new SplittableRandom(seed).split();
            var size = new SimulatedShop.Size(
                    random.nextInt(2, 6), 3 * StrictMath.pow(20, random.nextDouble()), random.nextInt(8) == 0 ? 40 : 0);
            SimulatedShop shop = new SimulatedShop(scenario, size, random);
            endings.add(new Ending(scenario, shop.runProtected().result(), shop.seconds()));
        }
        System.out.println("| | passed | not judged | rolled back | seconds: median, 95th percentile |");
        for (RouteScenario scenario : scenarios)
            printRow(
                    scenario.name(),
                    endings.stream()
                            .filter(each -> each.scenario.equals(scenario))
                            .toList());
        printRow("all", endings);
        return endings;
    }

    private static void printRow(String name, List<Ending> endings) {
        double[] seconds = endings.stream().mapToDouble(Ending::seconds).toArray();
        System.out.printf(
                Locale.ROOT,
                "| %s | %d | %d | %d | %.0f, %.0f |%n",
                name,
                count(endings, Result.PASSED),
                count(endings, Result.NOT_JUDGED),
                count(endings, Result.FAILED),
                Moments.median(seconds),
                Moments.quantile(seconds, 0.95));
    }

    private static long count(List<Ending> endings, Result result) {
        return endings.stream().filter(each -> each.result == result).count();
    }
}
