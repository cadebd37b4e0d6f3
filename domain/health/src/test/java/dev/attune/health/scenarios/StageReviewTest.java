package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageReview;
import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.Verdict;
import dev.attune.model.rollout.Judgement;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The outcome and the words of single stages. {@link RouteScenariosTest} measures how reliable they are. */
@Tag("full")
class StageReviewTest {
    private static final String PAY = "POST /orders";
    private static final String REPORT = "GET /report";

    private static SimulatedShop open(Consumer<ShopSecond> effect) {
        return new SimulatedShop(
                new RouteScenario("", 3, effect), new SimulatedShop.Size(3, 30, 0), new SplittableRandom(1));
    }

    private static SimulatedShop release(Consumer<ShopSecond> effect) {
        return open(x -> x.when(x.hasRelease, () -> effect.accept(x)));
    }

    /** Has 3 requests a second on each instance, of which 4% are reports that take 0.3 or 1.2 seconds. */
    private static SimulatedShop openQuiet(int seed, Consumer<ShopSecond> effect) {
        Consumer<ShopSecond> reports = x -> {
            x.add(REPORT, 200, 0.028, 0.3);
            x.add(REPORT, 200, 0.012, 1.2);
        };
        return new SimulatedShop(
                new RouteScenario("", 3, reports.andThen(effect)),
                new SimulatedShop.Size(3, 3, 0),
                new SplittableRandom(seed));
    }

    private static String findReason(StageReview review, String guard) {
        return review.stage().tiles().stream()
                .filter(each -> each.guard().equals(guard))
                .findFirst()
                .orElseThrow()
                .reason();
    }

    @Test
    void fewErrorsOnOneRareRoute_keepTheStageWaiting_untilTheyAreProven() {
        // In these runs, the first three minutes have only three errors.
        for (int seed : new int[] {15, 33, 40, 56}) {
            SimulatedShop shop = openQuiet(seed, x -> x.when(x.hasRelease, () -> x.answer(REPORT, 500, 0.3)));

            assertThat(shop.runUntil(180).stage().reason())
                    .contains("GET /report got 5xx responses", "not certain yet");
            assertThat(shop.runUntil(1_800).stage().verdict()).isEqualTo(Verdict.REGRESSION);
        }
    }

    @Test
    void fewErrorsOnOneRareRoute_passIfTheyDoNotRecur() {
        SimulatedShop shop = openQuiet(15, x -> x.when(x.hasRelease && x.time < 180, () -> x.answer(REPORT, 500, 0.3)));

        assertThat(shop.runUntil(180).stage().verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(shop.runUntil(900).stage().verdict()).isEqualTo(Verdict.OK);
    }

    @Test
    void latencyOfACanaryThatWasSlower_namesTheFigureBehindItsPercentage() {
        StageReview review = open(x -> x.when(x.instance == 0 && !x.hasRelease, () -> x.slow("", 1.7)))
                .runUntil(180);

        assertThat(findReason(review, "latency"))
                .contains("is -37% compared with the 90.2 ms", "56.4 ms on the canaries, 54.7 ms on the baseline");
    }

    @Test
    void errorsInTheFirstReportOfARepair_areSaidToPredateIt() {
        StageReview review =
                open(x -> x.when(!x.hasRelease, () -> x.answer("", 500, 0.2))).runUntil(180);

        assertThat(findReason(review, "errors")).endsWith("may predate the change");
        assertThat(findReason(open(x -> x.answer("", 500, 0.2)).runUntil(180), "errors"))
                .endsWith("on the baseline");
    }

    @Test
    void routeThatAFilterRejects_isRolledBack_andNamedInWordsAndChart() {
        StageReview review = release(x -> x.filter(PAY, 401, 1)).runUntil(180);

        assertThat(review.stage().verdict()).isEqualTo(Verdict.REGRESSION);
        assertThat(review.stage().reason())
                .startsWith(
                        "throughput: on the canaries, 100% of 26 requests to POST /orders got 4xx responses (baseline: 0%)");
        assertThat(review.charts()).hasEntrySatisfying("throughput", chart -> {
            assertThat(chart.route()).isEqualTo(PAY);
            assertThat(chart.points()).map(point -> Math.signum(point.canary())).containsSequence(1.0, Double.NaN, 0.0);
            assertThat(chart.points()).last().matches(point -> point.canary() == 0 && point.baseline() > 0);
        });
    }

    @Test
    void canariesThatRejectEverything_areNotSaidToHang() {
        assertThat(release(x -> x.filter("", 401, 1)).runUntil(180).stage().reason())
                .contains("got 4xx responses");
    }

    @Test
    void routeThatOnlyRedirects_isLeftToAPerson() {
        StageReview review = release(x -> x.redirectToLogin(PAY)).runUntil(180);

        assertThat(review.stage().verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(review.concern()).isEqualTo(Judgement.DOUBTFUL);
        assertThat(review.stage().reason()).contains("POST /orders were redirected");
    }

    @Test
    void slowFleet_holdsTheStageAtOnce_untilItRecovers() {
        SimulatedShop shop = open(x -> x.when(x.time > 0 && x.time < 400, () -> x.slow("", 14)));

        assertThat(shop.runUntil(30).concern()).isEqualTo(Judgement.HELD);
        assertThat(shop.runUntil(400).stage().reason())
                .startsWith("latency: the fleet is far worse than before the rollout");
        assertThat(shop.runUntil(600).stage().verdict()).isEqualTo(Verdict.OK);
    }

    @Test
    void manyHealthyRoutes_raiseNoConcern() {
        SimulatedShop shop = new SimulatedShop(
                new RouteScenario("", 3, x -> {}), new SimulatedShop.Size(3, 30, 150), new SplittableRandom(1));

        for (int seconds = 10; seconds < 180; seconds += 10)
            assertThat(shop.runUntil(seconds).concern()).isEqualTo(Judgement.WAITING);
        assertThat(shop.runUntil(300).stage().verdict()).isEqualTo(Verdict.OK);
    }

    @Test
    void serviceWithoutRoutes_isJudgedByItsShareOf4xx() {
        SimulatedShop shop = new SimulatedShop(
                new RouteScenario("", 3, x -> {
                    x.flows.clear();
                    x.add("GET UNKNOWN", 200, 1, 0.05);
                    x.when(x.hasRelease, () -> x.answer("", 403, 0.2));
                }),
                new SimulatedShop.Size(3, 30, 0),
                new SplittableRandom(1));

        assertThat(shop.runUntil(180).stage().reason())
                .startsWith("throughput: on the canaries, 20% of 1217 requests got 4xx");
    }

    @Test
    void latencyPastItsLimit_isRolledBack_althoughBothGroupsAreSlow() {
        List<GuardSpec> guards = List.of(new GuardSpec.Http(
                new Guard("latency", Guard.Scale.RATIO, Guard.Worse.UP, 0.2, false, 0.5),
                GuardSpec.Http.Aspect.LATENCY));

        StageReview slow = open(x -> x.when(x.time > 0, () -> x.slow("", 14)))
                .withGuards(guards)
                .runUntil(180);

        assertThat(slow.stage().verdict()).isEqualTo(Verdict.FAST_FAIL);
        assertThat(slow.stage().reason()).contains("past the limit of 500 ms");
        assertThat(open(x -> {}).withGuards(guards).runUntil(180).stage().verdict())
                .isEqualTo(Verdict.OK);
    }
}
