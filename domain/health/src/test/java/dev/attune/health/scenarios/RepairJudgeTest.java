package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.canary.CanaryCandidates;
import dev.attune.health.canary.CanaryJudge.Decision;
import dev.attune.health.canary.RepairJudge;
import dev.attune.health.work.TrafficLog;
import dev.attune.model.rollout.Judgement;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Short tests in the simulated shop, during an incident that is a minute old. {@code -Dattune.runs=N} repeats each, and prints the counts. */
@SuppressWarnings("UnnecessaryLambda") // The constants are arguments of the cases.
final class RepairJudgeTest {

    private static final int RUNS = Integer.getInteger("attune.runs", 2);
    private static final String ALL = "";
    private static final String ITEM = "GET /items/{id}";
    private static final Consumer<ShopSecond> NOTHING = _ -> {};
    private static final Consumer<ShopSecond> FIFTH_FAILS = x -> x.answer(ALL, 500, 0.2);
    private static final Consumer<ShopSecond> HALF_FAILS = x -> x.answer(ALL, 500, 0.5);
    private static final Consumer<ShopSecond> ALL_FAIL = x -> x.answer(ALL, 500, 1);
    private static final Consumer<ShopSecond> SLOW = x -> x.slow(ALL, 8);
    private static final Consumer<ShopSecond> HANGS = x -> x.hang(ALL);
    private static final Consumer<ShopSecond> ROUTE_FAILS = x -> x.answer(ITEM, 500, 1);

    private static Arguments of(
            String name, Judgement expected, Consumer<ShopSecond> without, Consumer<ShopSecond> with) {
        Consumer<ShopSecond> effect = x -> x.when(x.time > -60, () -> (x.hasRelease ? with : without).accept(x));
        return Arguments.of(name, effect, expected);
    }

    static Stream<Arguments> canary_isComparedWithTheOthers() {
        Judgement better = Judgement.PASSED;
        Judgement same = Judgement.WAITING;
        Judgement worse = Judgement.DOUBT;
        Consumer<ShopSecond> othersFail = x -> x.when(x.instance > 0, () -> ALL_FAIL.accept(x));
        return Stream.of(
                of("ends failures", better, HALF_FAILS, NOTHING),
                of("ends a hang", better, HANGS, NOTHING),
                of("ends a slowdown", better, SLOW, NOTHING),
                of("repairs a route", better, ROUTE_FAILS, NOTHING),
                of("turns timeouts into slow successes", better, HALF_FAILS, SLOW),
                of("leaves failures", same, HALF_FAILS, HALF_FAILS),
                of("leaves a slowdown", same, SLOW, SLOW),
                of("leaves a hang", same, HANGS, HANGS),
                of("turns a hang into failures", same, HANGS, ALL_FAIL),
                of("turns 500 into 429", same, ALL_FAIL, x -> x.answer(ALL, 429, 1)),
                of("an incident that grows", same, RepairJudgeTest::grow, RepairJudgeTest::grow),
                of("an incident that jumps", same, RepairJudgeTest::jump, RepairJudgeTest::jump),
                of("an outage that has just begun", same, RepairJudgeTest::begin, RepairJudgeTest::begin),
                of("leaves the only healthy instance alone", same, othersFail, NOTHING),
                of("fails more", worse, FIFTH_FAILS, HALF_FAILS.andThen(FIFTH_FAILS)),
                of("breaks a route", worse, FIFTH_FAILS, ROUTE_FAILS.andThen(FIFTH_FAILS)),
                of("breaks a route in a slowdown", worse, SLOW, ROUTE_FAILS),
                of("repairs one route, and breaks another", worse, x -> x.answer("GET /orders", 500, 0.6), ROUTE_FAILS),
                of("refuses all", worse, FIFTH_FAILS, x -> x.filter(ALL, 401, 1)),
                of("hangs", worse, FIFTH_FAILS, HANGS),
                of("slows", worse, FIFTH_FAILS, FIFTH_FAILS.andThen(SLOW)),
                of("turns unready", worse, FIFTH_FAILS, FIFTH_FAILS.andThen(x -> x.isReady = false)),
                of("freezes", worse, FIFTH_FAILS, ShopSecond::die),
                of("breaks the only healthy instance", worse, othersFail, ALL_FAIL));
    }

    private static void grow(ShopSecond x) {
        x.answer(ALL, 500, 0.2 + Math.max(0, x.time) / 100.0);
    }

    private static void jump(ShopSecond x) {
        x.answer(ALL, 500, x.time < x.between(0, 30) ? 0.2 : 0.8);
    }

    private static void begin(ShopSecond x) {
        x.when(x.time > -x.between(15, 35), () -> x.answer(ALL, 500, 1));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void canary_isComparedWithTheOthers(String name, Consumer<ShopSecond> effect, Judgement expected) {
        List<Decision> decisions =
                IntStream.range(0, RUNS).mapToObj(run -> test(effect, run)).toList();
        List<Decision> wrong =
                decisions.stream().filter(each -> each.result() != expected).toList();
        if (System.getProperty("attune.runs") != null)
            System.out.println(name + ": " + (RUNS - wrong.size()) + " of " + RUNS + " " + expected);
        assertThat(wrong).hasSizeLessThanOrEqualTo(RUNS / 10);
    }

    private static Decision test(Consumer<ShopSecond> effect, int run) {
        SimulatedShop shop = createShop(effect, run);
        TrafficLog log = shop.beginProtectedWrite();
        Set<String> canaries = Set.of("i0");
        shop.giveTo(canaries);
        long changedStep = log.step();
        Decision decision = RepairJudge.decide(log, canaries, changedStep);
        while (decision.result() == Judgement.WAITING && log.step() < changedStep + RepairJudge.STEPS) {
            shop.advance();
            decision = RepairJudge.decide(log, canaries, changedStep);
        }
        return decision;
    }

    @Test
    void sickOrColdInstance_isNoCanary() {
        for (Consumer<ShopSecond> fault : List.of(HALF_FAILS, SLOW)) {
            TrafficLog log = createShop(x -> x.when(x.instance == 0 && x.time > -40, () -> fault.accept(x)), 0)
                    .beginProtectedWrite();
            assertThat(CanaryCandidates.listBusy(log)).containsExactly("i1", "i2");
        }
    }

    private static SimulatedShop createShop(Consumer<ShopSecond> effect, int run) {
        var size = new SimulatedShop.Size(3, run % 2 == 0 ? 3 : 10, 0);
        return new SimulatedShop(new RouteScenario("", 3, effect), size, new SplittableRandom(run))
                .with(SimulatedShop.Gauges.OF_THE_STARTER);
    }
}
