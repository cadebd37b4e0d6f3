package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.scenarios.SimulatedShop.Gauges;
import dev.attune.health.scenarios.SimulatedShop.Size;
import dev.attune.model.rollout.Judgement;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions of the judge, in the shop of the guards' scenarios. */
final class CanaryJudgeTest {
    private static final String ALL = "";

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
}
