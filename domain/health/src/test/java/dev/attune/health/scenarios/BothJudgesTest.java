package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.bake.Bake;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.scenarios.SimulatedShop.Gauges;
import dev.attune.health.work.TrafficLog;
import dev.attune.model.rollout.Judgement;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives each scenario to the canary's judge and to the bake time. Both must see harm and pass the rest, unless {@link #DIFFERENCES} says why not. */
final class BothJudgesTest {
    private static final String ALL = "";
    private static final String PAY = "POST /orders";
    private static final String ITEM = "GET /items/{id}";

    private static final String WIDER = "without a control group, the thresholds are wider";
    private static final String LATE = "the harm begins too late for a stage of 90 seconds";
    private static final String OUTAGE = "only a second test tells a long outage from harm to all instances";

    private enum Finding {
        CLEAR,
        NOT_JUDGED,
        HARM
    }

    private record Judged(Finding result, String reason, boolean sure, int seconds) {}

    private record Difference(Finding stage, Finding bake, String why) {}

    private static final RouteScenario ABANDONED =
            ofRelease("clients abandon all requests soon", x -> x.abandon(ALL, ShopSecond.ABANDONED, 1, 0.1));
    private static final RouteScenario TIMEOUTS = ofRelease("asynchronous requests time out", x -> {
        x.slow(ALL, 100);
        for (ShopSecond.Flow each : List.copyOf(x.flows)) x.add(each.route(), 503, 2 * each.load(), each.seconds());
    });
    private static final RouteScenario UNREADY = ofRelease("the readiness probe fails", x -> x.isReady = false);
    private static final RouteScenario HANG = ofRelease("everything hangs", x -> x.hang(ALL));
    private static final RouteScenario CALLERS_MOVE = of(
            "the canary's callers move to the others",
            x -> x.when(x.time > 10, () -> x.multiplyLoad(x.instance == 0 ? 0 : 1.5)));

    private static final List<RouteScenario> HARMFUL = List.of(
            ABANDONED,
            TIMEOUTS,
            UNREADY,
            HANG,
            of("a route that usually redirects fails", x -> x.answer(PAY, x.hasRelease ? 500 : 302, 1)),
            of("slower beside a long poll", x -> {
                x.when(x.hasRelease, () -> x.slow(ALL, 20));
                x.add("GET /updates", 200, 0.05, 30);
            }),
            of("a route hangs beside a long poll", x -> {
                x.when(x.hasRelease, () -> x.hang(ITEM));
                x.add("GET /updates", 200, 0.05, 30);
            }),
            ofRelease("streams break after their first byte", x -> x.answer(ALL, ShopSecond.BROKEN_STREAM, 1)),
            ofGateway("a backend of a gateway responds with 404", x -> x.answer(ITEM, 404, 1)),
            ofGateway("a gateway loses a route", x -> x.filter(ITEM, 404, 1)),
            ofGateway("a small backend of a gateway fails", x -> x.answer(PAY, 502, 1)),
            ofGateway("a backend of a gateway hangs", x -> x.abandon(ITEM, ShopSecond.ABANDONED, 1, 1)));

    private static final List<RouteScenario> HARMLESS = List.of(
            CALLERS_MOVE,
            of("a long poll", x -> x.add("GET /updates", 200, 0.05, 30)),
            ofGateway("a gateway", x -> {}),
            of("streams that clients abandon, and a falling load", x -> {
                x.when(x.time > 20, () -> x.multiplyLoad(0.15));
                x.add("GET /events", ShopSecond.ABANDONED, 0.15, 20);
            }),
            of("an instance was unready before", x -> x.isReady = x.instance != 0),
            of("a short loss of readiness", x -> x.isReady = x.time < 30 || x.time > 45));

    private static final Map<String, Difference> DIFFERENCES = Map.ofEntries(
            differ("a filter answers a share with 429", Finding.HARM, Finding.NOT_JUDGED, WIDER),
            differ("401 beside usual 404", Finding.HARM, Finding.CLEAR, WIDER),
            differ("slower after the canary left a slowdown last", Finding.HARM, Finding.CLEAR, WIDER),
            differ("slower late in the stage", Finding.CLEAR, Finding.HARM, LATE),
            differ(
                    "the baseline starves",
                    Finding.HARM,
                    Finding.CLEAR,
                    "without a canary, no instance keeps the old value"),
            differ(CALLERS_MOVE.name(), Finding.NOT_JUDGED, Finding.CLEAR, "an idle canary proves nothing"),
            differ(
                    "streams that clients abandon, and a falling load",
                    Finding.CLEAR,
                    Finding.NOT_JUDGED,
                    "only the other instances show that few successes are normal now"),
            differ("an unrelated slowdown ends", Finding.CLEAR, Finding.HARM, OUTAGE),
            differ("an unrelated outage ends", Finding.CLEAR, Finding.HARM, OUTAGE),
            differ("an outage of the login ends", Finding.CLEAR, Finding.HARM, OUTAGE));

    private static Map.Entry<String, Difference> differ(String scenario, Finding stage, Finding bake, String why) {
        return Map.entry(scenario, new Difference(stage, bake, why));
    }

    private static RouteScenario of(String name, Consumer<ShopSecond> effect) {
        return new RouteScenario(name, 3, effect);
    }

    private static RouteScenario ofRelease(String name, Consumer<ShopSecond> effect) {
        return of(name, x -> x.when(x.hasRelease, () -> effect.accept(x)));
    }

    private static RouteScenario ofGateway(String name, Consumer<ShopSecond> effect) {
        return of(name, x -> {
            x.isGateway = true;
            x.when(x.hasRelease, () -> effect.accept(x));
        });
    }

    static Stream<Arguments> bothJudges_agree() {
        return Stream.concat(
                Stream.concat(HARMFUL.stream(), RouteScenario.HARMFUL.stream())
                        .map(each -> Arguments.of(Named.of(each.name(), each), Finding.HARM)),
                Stream.concat(HARMLESS.stream(), RouteScenario.HARMLESS_IN_A_STAGE.stream())
                        .map(each -> Arguments.of(Named.of(each.name(), each), Finding.CLEAR)));
    }

    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @MethodSource
    void bothJudges_agree(RouteScenario scenario, Finding right) {
        Difference expected = DIFFERENCES.getOrDefault(scenario.name(), new Difference(right, right, "none"));
        Judged stage = runStage(scenario, Gauges.OF_THE_STARTER);
        Judged bake = runBake(scenario, Gauges.OF_THE_STARTER);

        assertThat(List.of(stage.result, bake.result))
                .as("%s; %s; %s; intended difference: %s", scenario.name(), stage, bake, expected.why)
                .containsExactly(expected.stage, expected.bake);
    }

    @Test
    void totalOutages_areSureEnoughForAnUndo() {
        for (RouteScenario each : List.of(ABANDONED, TIMEOUTS, UNREADY))
            assertThat(runBake(each, Gauges.OF_THE_STARTER))
                    .as(each.name())
                    .matches(found -> found.sure && found.seconds <= 80);
    }

    @Test
    void unreadyCanary_stopsTheWriteWithin80Seconds() {
        SimulatedShop shop = open(UNREADY, Gauges.OF_THE_STARTER);

        assertThat(shop.runProtected())
                .isEqualTo(new CanaryJudge.Decision(Judgement.FAILED, "readiness: i0 is not ready"));
        assertThat(shop.seconds()).isLessThanOrEqualTo(80);
    }

    @Test
    void readinessThatAllInstancesLoseForAMinute_isNotBlamedOnTheCanary() {
        var outage = of("", x -> x.isReady = x.time < 20 || x.time > 80);

        assertThat(runStage(outage, Gauges.OF_THE_STARTER).result).isEqualTo(Finding.CLEAR);
    }

    @ParameterizedTest
    @EnumSource
    void totalHangInTheFirstHour_isNamed_whereWorkInProgressIsReported(Gauges gauges) {
        Judged bake = runBake(HANG, gauges);

        assertThat(bake.result).isEqualTo(gauges == Gauges.NONE ? Finding.NOT_JUDGED : Finding.HARM);
        if (gauges != Gauges.NONE) assertThat(bake.seconds).isLessThanOrEqualTo(140);
        assertThat(runStage(HANG, gauges).result).isEqualTo(Finding.HARM);
    }

    @ParameterizedTest
    @EnumSource
    void routeThatStops_isAHang_aClientThatHasLeft_orNotJudged(Gauges gauges) {
        var hangs = ofRelease("", x -> x.hang(ITEM));
        var leaves = ofRelease("", x -> x.flows.removeIf(each -> each.route().equals(ITEM)));
        boolean isKnown = gauges != Gauges.NONE;

        assertThat(runBake(hangs, gauges).result).isEqualTo(isKnown ? Finding.HARM : Finding.NOT_JUDGED);
        assertThat(runBake(leaves, gauges).result).isEqualTo(isKnown ? Finding.CLEAR : Finding.NOT_JUDGED);
        assertThat(runStage(leaves, gauges).result).isEqualTo(isKnown ? Finding.CLEAR : Finding.HARM);
    }

    @ParameterizedTest
    @EnumSource
    void canaryWhoseCallersMove_needsNoSecondTest_ifItIsKnownToBeReady(Gauges gauges) {
        assertThat(runStage(CALLERS_MOVE, gauges).result)
                .isEqualTo(
                        switch (gauges) {
                            case OF_THE_STARTER -> Finding.NOT_JUDGED;
                            case OF_OPEN_TELEMETRY -> Finding.CLEAR;
                            // It may hang, so no other instance is risked.
                            case NONE -> Finding.HARM;
                        });
    }

    @Test
    void slownessThatTurnsIntoErrors_isNoRecovery() {
        SimulatedShop shop = open(
                ofRelease("", x -> {
                    x.when(x.time < 400, () -> x.slow(ALL, x.time < 330 ? 10 : 1));
                    x.when(x.time >= 330 && x.time < 600, () -> x.answer(ALL, 500, 0.9));
                }),
                Gauges.NONE);
        TrafficLog log = shop.writeWithoutCanary(600);
        Bake bake = begin(log);
        while (shop.seconds() < 700) {
            shop.advance();
            bake.check(log, Bake.Deaths.NONE);
            if (shop.seconds() > 140 && shop.seconds() <= 600)
                assertThat(bake.finding()).isPresent();
        }

        assertThat(bake.finding()).isEmpty();
    }

    @Test
    void requestsFromBeforeAHang_areNoRecovery() {
        SimulatedShop shop = open(of("", x -> x.when(x.time > 25, () -> x.hang(ITEM))), Gauges.OF_THE_STARTER);
        TrafficLog log = shop.writeWithoutCanary(600);
        Bake bake = begin(log);
        while (shop.seconds() < 400) {
            shop.advance();
            bake.check(log, Bake.Deaths.NONE);
            if (shop.seconds() > 170) assertThat(bake.finding()).isPresent();
        }
    }

    private static SimulatedShop open(RouteScenario scenario, Gauges gauges) {
        return new SimulatedShop(scenario, new SimulatedShop.Size(3, 20, 0), new SplittableRandom(1)).with(gauges);
    }

    private static Judged runStage(RouteScenario scenario, Gauges gauges) {
        SimulatedShop shop = open(scenario, gauges);
        CanaryJudge.Decision decision = shop.runProtected();
        Finding result = switch (decision.result()) {
            case PASSED -> Finding.CLEAR;
            case NOT_JUDGED -> Finding.NOT_JUDGED;
            default -> Finding.HARM;
        };
        return new Judged(result, decision.reason(), false, shop.seconds());
    }

    private static Bake begin(TrafficLog log) {
        Bake bake = new Bake(log, log.step(), null);
        bake.takeEffect(log, 1, log.step(), Bake.DEFAULT_STEPS, false);
        bake.takeVerdicts();
        return bake;
    }

    private static Judged runBake(RouteScenario scenario, Gauges gauges) {
        SimulatedShop shop = open(scenario, gauges);
        TrafficLog log = shop.writeWithoutCanary(600);
        Bake bake = begin(log);
        while (true) {
            shop.advance();
            bake.check(log, Bake.Deaths.NONE);
            BakeVerdict verdict = bake.takeVerdicts().get(1L);
            if (verdict == null) continue;
            Finding result = switch (verdict.result()) {
                case NO_HARM_SEEN -> Finding.CLEAR;
                case NOT_JUDGED, BAKING -> Finding.NOT_JUDGED;
                case WORSE -> Finding.HARM;
            };
            boolean sure = bake.finding().filter(each -> each.harm().sure()).isPresent();
            return new Judged(result, verdict.detail(), sure, shop.seconds());
        }
    }
}
