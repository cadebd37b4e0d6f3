package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.guards.StageReview;
import dev.attune.health.verdict.Verdict;
import dev.attune.model.rollout.Judgement;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests the default guards count, and as what. */
@Tag("full")
class RequestTotalsTest {
    private static final String ALL = "";

    private static StageReview run(int instances, Consumer<ShopSecond> effect) {
        return new SimulatedShop(
                        new RouteScenario("", instances, effect),
                        new SimulatedShop.Size(instances, 10, 0),
                        new SplittableRandom(1))
                .runUntil(300);
    }

    private static StageReview runGateway(int instances, Consumer<ShopSecond> effect) {
        return run(instances, effect.andThen(ShopSecond::hideRoutes));
    }

    private static void assertPasses(StageReview review) {
        assertThat(review.stage().verdict()).as(review.stage().reason()).isEqualTo(Verdict.OK);
    }

    @ParameterizedTest
    @CsvSource({"3, 1, false", "3, 0.5, false", "3, 1, true", "1, 1, false", "1, 1, true"})
    void gatewayThatRedirects_isLeftToAPerson(int instances, double share, boolean servesLoginPage) {
        StageReview review = runGateway(
                instances,
                x -> x.when(x.hasRelease, () -> {
                    double load = x.filter(ALL, 302, share);
                    if (servesLoginPage) x.add("GET /login", 200, load, 0.003);
                }));

        assertThat(review.concern()).isEqualTo(Judgement.DOUBTFUL);
        assertThat(review.stage().reason()).contains(" requests were redirected");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void gatewayWithUsualRedirects_orThoseOfAScanner_passes(int instances) {
        assertPasses(runGateway(instances, x -> x.filter(ALL, 302, 0.4)));
        assertPasses(runGateway(instances, x -> x.when(x.hasRelease, () -> x.add("GET /", 302, 1, 0.002))));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void repairOfAGatewaysRedirects_passes_althoughItIsSlower(int instances) {
        assertPasses(runGateway(instances, x -> x.when(x.time > -400 && !x.hasRelease, () -> x.filter(ALL, 302, 1))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/actuator/health/**",
                "/shop/actuator/info",
                "/management/health/**",
                "/management/prometheus",
                "/management/info",
                "/api/v1/health",
                "/livez",
                "/metrics"
            })
    void probesAlone_areTooFewRequests(String path) {
        StageReview review = runOnly(path);

        assertThat(review.stage().verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(review.stage().tiles()).noneMatch(each -> each.verdict() == Verdict.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/patients/{id}/health-record", "/patients/{id}/health", "/actuators/{id}", "root"})
    void routeThatResemblesAProbe_counts(String path) {
        assertPasses(runOnly(path));
    }

    private static StageReview runOnly(String path) {
        return run(3, x -> {
            x.flows.clear();
            x.add("GET " + path, 200, 1, 0.05);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "OTHER"})
    void labelThatStandsForManyPaths_isNotNamedAsARoute(String label) {
        StageReview review = run(3, x -> {
            x.add("GET " + label, 200, 1, 0.05);
            x.when(x.hasRelease, () -> x.answer("GET " + label, 403, 1));
        });

        assertThat(review.stage().verdict()).isEqualTo(Verdict.REGRESSION);
        assertThat(review.stage().reason()).contains(" requests got 4xx responses");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "1, false", "1, true"})
    void abandonedRequests_areNoSuccesses_evenIfTheyTakeNoLonger(int status, boolean isGateway) {
        StageReview review = run(3, x -> {
            x.when(x.hasRelease, () -> x.abandon(ALL, status, 0.3, 0.05));
            x.when(isGateway, x::hideRoutes);
        });

        assertThat(review.stage().verdict()).isEqualTo(Verdict.REGRESSION);
        assertThat(review.stage().reason()).startsWith("throughput").contains("abandoned");
    }

    @Test
    void oneRouteWhoseRequestsAreAbandoned_isNamed() {
        StageReview review =
                run(3, x -> x.when(x.hasRelease, () -> x.abandon("POST /orders", ShopSecond.ABANDONED, 1, 0.15)));

        assertThat(review.stage().verdict()).isEqualTo(Verdict.REGRESSION);
        assertThat(review.stage().reason()).contains("POST /orders were abandoned");
    }

    @Test
    void fewRequestsThatHangUntilTheirClientsLeave_failTheLatency() {
        StageReview review = run(3, x -> x.when(x.hasRelease, () -> x.abandon(ALL, ShopSecond.ABANDONED, 0.03, 10)));

        assertThat(review.stage().verdict()).isEqualTo(Verdict.REGRESSION);
        assertThat(review.stage().reason()).startsWith("latency");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ordinaryDisconnects_andTheRepairOfAHang_pass(boolean isGateway) {
        Consumer<ShopSecond> labels = x -> x.when(isGateway, x::hideRoutes);
        Consumer<ShopSecond> few = x -> x.when(x.hasRelease, () -> x.abandon(ALL, ShopSecond.ABANDONED, 0.02, 0.03));
        Consumer<ShopSecond> usual = x -> x.abandon(ALL, ShopSecond.ABANDONED, 0.2, 0.03);
        Consumer<ShopSecond> repair = x -> x.when(!x.hasRelease, () -> x.abandon(ALL, ShopSecond.ABANDONED, 1, 0.01));

        assertPasses(run(3, few.andThen(labels)));
        assertPasses(run(3, usual.andThen(labels)));
        assertPasses(run(3, repair.andThen(labels)));
    }
}
