package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.canary.CanaryJudge.Decision;
import dev.attune.health.scenarios.SimulatedShop.Gauges;
import dev.attune.health.scenarios.SimulatedShop.Size;
import dev.attune.model.rollout.Judgement;
import dev.attune.signals.statistic.Moments;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Protected writes in the shop of the guards' scenarios. {@code -Dattune.releases=1000} prints the tables of benchmarks.md. */
final class CanaryJudgeTest {
    private static final int RELEASES = Integer.getInteger("attune.releases", 48);
    private static final int FIRST_SEED = Integer.getInteger("attune.seed", 0);
    private static final int REPORT_SECONDS = Integer.getInteger("attune.reportSeconds", 10);
    private static final String ALL = "";

    /** @param isUndone whether the bake time undoes a write that was released */
    private record Ending(RouteScenario scenario, Decision decision, boolean isUndone, int seconds, int mostOut) {
        boolean isReleased() {
            return decision.result() == Judgement.PASSED || decision.result() == Judgement.NOT_JUDGED;
        }
    }

    @Test
    @Tag("full")
    void harmfulWrites_endWithoutAPerson() {
        List<Ending> endings = run(RouteScenario.HARMFUL, RELEASES, CanaryJudgeTest::drawBusy, true);

        assertThat(count(endings, each -> !each.isReleased())).isGreaterThanOrEqualTo(RELEASES * 80L / 100);
        assertThat(count(endings, each -> !each.isReleased() || each.isUndone))
                .isGreaterThanOrEqualTo(RELEASES * 90L / 100);
    }

    @Test
    @Tag("full")
    void harmlessWrites_areReleased() {
        requireReleased(run(RouteScenario.HARMLESS_IN_A_STAGE, RELEASES, CanaryJudgeTest::drawBusy, false));
    }

    @Test
    @Tag("full")
    void harmlessWrites_outlastAccidentsAndDeployments() {
        requireReleased(run(RouteScenario.ACCIDENTS, RELEASES / 4, CanaryJudgeTest::drawBusy, false));
        requireReleased(run(RouteScenario.DEPLOYMENTS, RELEASES / 4, CanaryJudgeTest::drawBusy, false));
    }

    @Test
    @Tag("full")
    void harmlessWrites_areReleasedAmongKeptConnections() {
        requireReleased(run(RouteScenario.KEPT_CONNECTIONS, RELEASES / 2, any -> new Size(4, 1, 0), false));
    }

    @Test
    @Tag("full")
    void failuresThatDriveCallersAway_areStopped() {
        List<Ending> endings = run(RouteScenario.CLOSED_CONNECTIONS, RELEASES / 2, any -> new Size(3, 1, 0), false);

        assertThat(endings).filteredOn(Ending::isReleased).hasSizeLessThanOrEqualTo(endings.size() / 20);
    }

    @Test
    @Tag("full")
    void valueThatBreaksInstances_neverHasTwoOut() {
        assertThat(run(RouteScenario.BREAKING, RELEASES / 4, CanaryJudgeTest::drawBusy, false))
                .allMatch(each -> !each.isReleased() && each.mostOut == 1);
    }

    @Test
    @Tag("full")
    void quietServices_waitFor90Seconds() {
        List<Ending> endings = run(
                RouteScenario.HARMLESS.subList(0, 1),
                RELEASES / 2,
                random -> new Size(3, random.nextDouble(0.15, 1.5), 0),
                false);

        requireReleased(endings);
        assertThat(count(endings, each -> each.seconds <= 90)).isGreaterThan(endings.size() * 3L / 4);
    }

    private static void requireReleased(List<Ending> endings) {
        assertThat(endings).filteredOn(each -> !each.isReleased()).hasSizeLessThanOrEqualTo(endings.size() / 100);
    }

    @Test
    void harmlessWriteOnABusyService_takes90Seconds() {
        SimulatedShop shop = shop(20, x -> {});

        assertThat(shop.runProtected().result()).isEqualTo(Judgement.PASSED);
        assertThat(shop.seconds()).isEqualTo(90);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 15})
    void promptHarmThatEndsWithTheUndo_needsNoSecondTest(int reportSeconds) {
        var write = new SimulatedWrite(shop(20, x -> x.when(x.hasRelease, () -> x.answer(ALL, 302, 1)))
                .reportingEvery(reportSeconds));

        assertThat(write.run())
                .matches(each ->
                        each.result() == Judgement.FAILED && each.reason().contains("redirect"));
        assertThat(write.countTests()).isEqualTo(1);
    }

    @Test
    void harmThatComesBackWithTheValue_failsTheSecondTest() {
        for (Consumer<ShopSecond> harm : List.<Consumer<ShopSecond>>of(
                x -> x.when(x.exposure.own() > 40, () -> x.answer(ALL, 500, 0.4)),
                x -> x.when(x.exposure.any() > 0, () -> x.answer(ALL, 500, 0.4)),
                x -> x.when(x.hasRelease, () -> x.hang("GET /items/{id}")))) {
            var write = new SimulatedWrite(shop(20, harm));

            assertThat(write.run().result()).isEqualTo(Judgement.FAILED);
            assertThat(write.countTests()).isEqualTo(2);
        }
    }

    @Test
    void outageThatGoesOn_leavesTheWriteUntested() {
        var write = new SimulatedWrite(shop(20, x -> x.when(x.time > 25, () -> x.answer(ALL, 503, 0.8))));

        assertThat(write.run())
                .matches(each ->
                        each.result() == Judgement.UNTESTED && each.reason().contains("5xx"));
        assertThat(write.countTests()).isEqualTo(1);
    }

    @Test
    void harmThatBeganBeforeTheFirstLook_isNoEarlierIncident() {
        SimulatedShop shop = shop(20, x -> x.when(x.hasRelease, () -> x.answer(ALL, 500, 0.4)));

        assertThat(new SimulatedWrite(shop).run(40).result()).isEqualTo(Judgement.FAILED);
    }

    @Test
    void grossFailures_leaveTheCanarySoon_alsoAfterEarlierBursts() {
        SimulatedShop shop = shop(3, x -> {
            x.when(x.time < -40 && Math.floorMod(x.time, 120) < 40, () -> x.answer(ALL, 500, 0.4));
            x.when(x.hasRelease, () -> x.answer(ALL, 500, 0.4));
        });

        assertThat(shop.runProtected().result()).isEqualTo(Judgement.FAILED);
        assertThat(shop.seconds()).isLessThanOrEqualTo(140);
    }

    @Test
    void idleInstance_isNoCanary() {
        var write = new SimulatedWrite(shop(20, x -> {
            x.when(x.instance == 0, () -> x.multiplyLoad(0));
            x.when(x.hasRelease, () -> x.answer(ALL, 500, 1));
        }));

        assertThat(write.run().result()).isEqualTo(Judgement.FAILED);
        assertThat(write.countTests()).isEqualTo(1);
    }

    @Test
    void canaryWhoseCallersLeave_isReplaced() {
        var write = new SimulatedWrite(shop(20, x -> {
            x.when(x.instance == 0 && x.time >= -2, () -> x.multiplyLoad(0));
            x.when(x.hasRelease, () -> x.answer(ALL, 500, 1));
        }));

        assertThat(write.run().result()).isEqualTo(Judgement.FAILED);
        assertThat(write.countTests()).isEqualTo(2);
    }

    @Test
    void failuresThatEndWhenTheValueArrives_areNotItsOwn() {
        var write = new SimulatedWrite(shop(
                1, x -> x.when(x.instance == 0 && x.time > -30 && x.time < 0, () -> x.answer(ALL, 500, 1))));

        assertThat(write.run().result()).isIn(Judgement.PASSED, Judgement.NOT_JUDGED);
        assertThat(write.countTests()).isEqualTo(1);
    }

    @Test
    void clearHarmOnAFewRequests_fails() {
        SimulatedShop shop = shop(0.15, x -> x.when(x.hasRelease, () -> x.answer(ALL, 500, 1)));

        assertThat(shop.runProtected().result()).isEqualTo(Judgement.FAILED);
    }

    @Test
    void applicationWithHardlyAnyRequests_isNotWaitedFor() {
        SimulatedShop shop = shop(0.03, x -> {});

        assertThat(shop.runProtected())
                .matches(each ->
                        each.result() == Judgement.NOT_JUDGED && each.reason().contains("too few requests"));
        assertThat(shop.seconds()).isZero();
    }

    private static SimulatedShop shop(double rate, Consumer<ShopSecond> effect) {
        return new SimulatedShop(new RouteScenario("", 3, effect), new Size(3, rate, 0), new SplittableRandom(1))
                .with(Gauges.OF_THE_STARTER);
    }

    private static Size drawBusy(SplittableRandom random) {
        return new Size(
                random.nextInt(2, 6), 3 * StrictMath.pow(20, random.nextDouble()), random.nextInt(8) == 0 ? 40 : 0);
    }

    private static List<Ending> run(
            List<RouteScenario> scenarios, int writes, Function<SplittableRandom, Size> size, boolean bakes) {
        List<Ending> endings = new ArrayList<>();
        for (int seed = FIRST_SEED; seed < FIRST_SEED + writes; seed++) {
            RouteScenario scenario = scenarios.get(seed % scenarios.size());
            SplittableRandom random = new SplittableRandom(seed).split();
            SimulatedShop shop = new SimulatedShop(scenario, size.apply(random), random).reportingEvery(REPORT_SECONDS);
            if (!Boolean.getBoolean("attune.withoutGauges")) shop.with(Gauges.OF_THE_STARTER);
            SimulatedWrite write = new SimulatedWrite(shop);
            Ending ending = new Ending(scenario, write.run(), false, shop.seconds(), shop.countMostOut());
            if (bakes && ending.isReleased() && write.isUndoneAfterRelease())
                ending = new Ending(scenario, ending.decision, true, ending.seconds, ending.mostOut);
            if (Boolean.getBoolean("attune.reasons") && bakes == ending.isReleased())
                System.out.println(seed + ", " + scenario.name() + ", " + ending.seconds + " s: " + ending.decision);
            endings.add(ending);
        }
        System.out.println(
                "| | passed | not judged | of those, undone | stopped | untested | seconds: median, 95th percentile |");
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
        Function<Judgement, Long> count = result -> count(endings, each -> each.decision.result() == result);
        System.out.printf(
                Locale.ROOT,
                "| %s | %d | %d | %d | %d | %d | %.0f, %.0f |%n",
                name,
                count.apply(Judgement.PASSED),
                count.apply(Judgement.NOT_JUDGED),
                count(endings, Ending::isUndone),
                count.apply(Judgement.FAILED),
                count.apply(Judgement.UNTESTED),
                Moments.median(seconds),
                Moments.quantile(seconds, 0.95));
    }

    private static long count(List<Ending> endings, Predicate<Ending> condition) {
        return endings.stream().filter(condition).count();
    }
}
