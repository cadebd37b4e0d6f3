package dev.attune.tuning.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.health.guards.ExternalGuardEvaluator;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageReadings;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.PromQlTemplate;
import dev.attune.signals.series.Quality;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.SignalStore;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Guards that hold PromQL or name an alert. */
class ExternalGuardEvaluatorTest {
    private static final PolicyReader READER = new PolicyReader(new Language());
    private static final String LIMITED = "promql: 'errors{pod=~\"$canary\"}', limit: 0.1";
    private static final String COMPARED = "promql: 'latency{pod=~\"$group\"}', margin: 20%";
    private static final long START = 1_700_000_000_000L;

    private static GuardSpec.External read(String fields) {
        return (GuardSpec.External)
                READER.guards("guards: [{name: g, " + fields + "}]").get(0);
    }

    /** Returns the verdict after eight polls. A NaN stands for a poll without a result. */
    private static GuardVerdict evaluate(
            String fields, List<String> baseline, ToDoubleFunction<ExternalQuery> results) {
        return evaluate(fields, baseline, 0, 8, (query, poll) -> results.applyAsDouble(query));
    }

    private static GuardVerdict evaluate(
            String fields,
            List<String> baseline,
            long calmMillis,
            int polls,
            ToDoubleBiFunction<ExternalQuery, Long> results) {
        GuardSpec.External guard = read(fields);
        SignalStore store = new SignalStore("orders", SignalLimits.DEFAULT);
        for (long now = START; ; now += 10_000) {
            SignalQuery query = new SignalQuery(store, ConnectedInstances.of(List.of()), Quality.DEFAULT, now);
            GuardVerdict verdict = new ExternalGuardEvaluator(
                            query, List.of("c.1"), baseline, new StageReadings.Change(START, START, calmMillis))
                    .evaluate(guard);
            if (now == START + polls * 10_000L) return verdict;
            for (ExternalQuery each : store.external().listRegistered(now)) {
                double value = results.applyAsDouble(each, (now - START) / 10_000);
                store.external().record(each, now, new Reading(value, 1, 0, Double.isNaN(value) ? "unreachable" : ""));
            }
        }
    }

    @Test
    void aLimit_passesOnlyWithResults() {
        assertThat(evaluate(LIMITED, List.of(), query -> 0.05).verdict()).isEqualTo(Verdict.OK);
        assertThat(evaluate(LIMITED, List.of(), query -> 0.5).reason()).contains("0.5, which is past the limit of 0.1");
        GuardVerdict blind = evaluate(LIMITED, List.of(), query -> Double.NaN);
        assertThat(blind.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(blind.reason()).isEqualTo("unreachable");
        assertThat(evaluate(LIMITED.replace("canary", "baseline"), List.of(), query -> 0)
                        .verdict())
                .isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(evaluate("alert: Down", List.of(), query -> 1).verdict()).isEqualTo(Verdict.FAST_FAIL);
    }

    @Test
    void aGroup_isComparedWithTheBaseline_orWithItselfBeforeTheChange() {
        assertThat(evaluate(COMPARED, List.of("b"), query -> query.text().contains("c[.]1") ? 1.5 : 1)
                        .verdict())
                .isEqualTo(Verdict.REGRESSION);
        assertThat(evaluate(COMPARED, List.of("b"), query -> query.text().contains("c[.]1") ? 1.1 : 1)
                        .verdict())
                .isEqualTo(Verdict.OK);
        assertThat(evaluate(COMPARED, List.of("b"), query -> query.text().contains("c[.]1") ? 1 : Double.NaN)
                        .verdict())
                .isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(evaluate(COMPARED, List.of(), query -> query.atMillis() == START ? 1 : 1.5)
                        .verdict())
                .isEqualTo(Verdict.REGRESSION);
    }

    @Test
    void afterARollback_aLongWindowFailsAsSoonAsItGetsWorse_andPassesOnlyWhenItIsClean() {
        String success = "promql: 'rate(ok{pod=~\"$canary\"}[5m])', worse: down, limit: 0.95";

        assertThat(evaluate(success, List.of(), START, 5, (query, poll) -> 0.94 - 0.01 * poll)
                        .verdict())
                .isEqualTo(Verdict.FAST_FAIL);
        assertThat(evaluate(success, List.of(), START, 25, (query, poll) -> 0.94 - 0.005 * (poll % 2))
                        .verdict())
                .isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(evaluate(success, List.of(), START, 35, (query, poll) -> poll < 29 ? 0.94 : 1)
                        .verdict())
                .isEqualTo(Verdict.OK);
    }

    @Test
    void aCanaryWithoutResults_failsOnlyIfItHadSomeBefore_andTheBaselineHasThem() {
        ToDoubleBiFunction<ExternalQuery, Long> hangs =
                (query, poll) -> query.text().contains("c[.]1") && query.atMillis() == 0 ? Double.NaN : 0.05;
        ToDoubleBiFunction<ExternalQuery, Long> idle =
                (query, poll) -> query.text().contains("c[.]1") ? Double.NaN : 0.05;

        for (String guard : List.of(LIMITED, COMPARED)) {
            assertThat(evaluate(guard, List.of("b"), 0, 9, hangs).reason())
                    .startsWith("the canaries stopped responding");
            assertThat(evaluate(guard, List.of("b"), 0, 4, hangs).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
            assertThat(evaluate(guard, List.of("b"), 0, 20, idle).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
            assertThat(evaluate(guard, List.of("b"), 0, 20, (query, poll) -> poll < 3 ? 0.05 : Double.NaN)
                            .verdict())
                    .isEqualTo(Verdict.INCONCLUSIVE);
        }
    }

    @Test
    void aFailureLimit_toleratesSoManyBadPolls() {
        String tolerant = LIMITED + ", failureLimit: 2";

        assertThat(evaluate(tolerant, List.of(), 0, 8, (query, poll) -> poll < 2 ? 1 : 0)
                        .verdict())
                .isEqualTo(Verdict.OK);
        assertThat(evaluate(tolerant, List.of(), 0, 8, (query, poll) -> poll == 7 ? 1 : 0)
                        .verdict())
                .isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(evaluate(tolerant, List.of(), 0, 8, (query, poll) -> poll < 3 ? 1 : 0)
                        .verdict())
                .isEqualTo(Verdict.FAST_FAIL);
    }

    @Test
    void aGuardThatCouldNeverFail_isRefused() {
        Map.of(
                        "promql: up", "nothing to compare with",
                        "promql: 'up{pod=\"$canary\"}', limit: 1", "$canary is in the wrong place",
                        "promql: '$app', limit: 1", "$app is in the wrong place",
                        "expr: 'promql(\"up\")'", "no value for each instance",
                        "expr: 'rate(x[1m])'", "NAME=promql:QUERY")
                .forEach((fields, problem) ->
                        assertThatThrownBy(() -> read(fields)).hasMessageContaining(problem));
    }

    @Test
    void instanceIds_stayText() {
        Random random = new Random(31);
        for (int i = 0; i < 500; i++) {
            String id = random.ints(4, 0, 5)
                    .mapToObj(n -> List.of("a.b", ":", "-", "_", "7").get(n))
                    .collect(Collectors.joining());
            String pattern = PromQlTemplate.matchAny(List.of(id, "other"));
            assertThat(id).as("seed 31").matches(pattern);
            assertThat(id.replace('.', 'x').matches(pattern)).isEqualTo(!id.contains("."));
        }
        assertThat("").doesNotMatch(PromQlTemplate.matchAny(List.of()));
    }

    @Test
    void placeholdersTimesInstances_areLimited() {
        String fields = "promql: 'up{pod=~\"" + "$baseline|".repeat(100) + "\"}', limit: 1";
        GuardVerdict verdict = evaluate(fields, Collections.nCopies(1_000, "orders-1"), query -> 0);
        assertThat(verdict.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(verdict.reason()).contains("placeholders filled");
    }
}
