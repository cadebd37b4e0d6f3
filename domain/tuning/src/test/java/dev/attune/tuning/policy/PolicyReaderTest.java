package dev.attune.tuning.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.guards.GuardSpec;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.Selector;
import dev.attune.tuning.control.Goal;
import dev.attune.tuning.control.GoalController;
import dev.attune.tuning.control.ValueRange;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.decision.OnMissing;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyReaderTest {
    private static final PolicyReader READER = new PolicyReader(new Language());
    private static final String QUEUE = """
            apiVersion: attune/v1
            kind: TuningPolicy
            metadata: {name: orders-queue, namespace: shop, app: orders, owner: team-orders}
            spec:
              mode: approve
              key: http.queue.maxSize
              envelope: [32, 1024]
              goal:
                metric: max(jvm_memory_used_bytes{area="heap"}, 30s) / max(jvm_memory_max_bytes{area="heap"}, 30s)
                below: 0.80
                kind: hard
                deadBand: 3%
                helps: lower
              binding: last(http_queue_size) >= 0.5 * current("http.queue.maxSize")
              guards:
                - {name: p95,    expr: 'quantile(0.95, http_server_requests_seconds{}, 1m)', worse: up, margin: 10%, critical: true}
                - {name: errors, counts: [http_requests_failed_total, http_requests_total],   worse: up, margin: 50%, critical: true}
                - {name: newErr, newErrorTemplate: true}
              limits: {tick: 30s, maxStep: 25%, perHour: 6, cooldown: 2m, onMissing: hold}
              freeze: [{cron: "0 9 * * FRI", for: 3h, tz: Europe/Berlin, why: sale}]
            """;
    private static final String LEVEL = """
            kind: TuningPolicy
            metadata: {name: quiet, app: orders}
            spec:
              key: log.level
              steps: {when: 'rate(log_lines_total{level="ERROR"}, 1m) > 50', for: 2m, set: WARN, clear: 'rate(log_lines_total{level="ERROR"}, 5m) < 5'}
              return: { for: 15m, to: previous}
            ---
            kind: RolloutPolicy
            metadata: {name: careful, app: orders}
            spec:
              match: {keys: ["http.*", "db.pool.*"]}
              stages: [1, 10%, 30%, 100%]
              stage: {minTime: 3m, deadline: 30m}
              bake: 10m
              onInconclusive: hold
              guardsFrom: orders-queue
            """;

    @Test
    void builtInGuards_areWhatTheirTextSays() {
        assertThat(READER.guards("guards: [default, default]")).isEqualTo(GuardSpec.Http.defaults());
        assertThat(READER.guards(CanaryJudge.GUARDS_YAML)).isEqualTo(CanaryJudge.GUARDS);
    }

    @Test
    void aGoalPolicy_isReadWhole() {
        TuningPolicy policy = (TuningPolicy) READER.read(QUEUE).get(0);

        assertThat(policy.metadata().owner()).isEqualTo("team-orders");
        assertThat(policy.mode()).isEqualTo(Mode.APPROVE);
        Method.ByGoal method = (Method.ByGoal) policy.method();
        assertThat(method.goal().kind()).isEqualTo(Goal.Kind.HARD);
        assertThat(method.goal().value()).isEqualTo(0.8);
        assertThat(method.gain()).isNaN();
        assertThat(policy.guards()).hasSize(3);
        assertThat(policy.guards().get(0).guard().margin()).isEqualTo(0.1);
        assertThat(policy.rhythm().limits().high()).isEqualTo(1_024);
        assertThat(policy.rhythm().limits().cooldownMillis()).isEqualTo(120_000);
        assertThat(policy.rhythm().onMissing()).isEqualTo(OnMissing.HOLD);
        assertThat(policy.action().file()).isEqualTo("application.yaml");
        assertThat(policy.action().range())
                .as("the envelope")
                .contains(new ValueRange(32, 1_024, 1, ValueRange.Scale.LINEAR, ValueRange.Relief.NONE));
        assertThat(policy.action().strategy()).isEqualTo(Action.Strategy.IMMEDIATE);
        assertThat(policy.warmUpMillis()).as("its longest window, or a tick").isEqualTo(30_000);
        assertThat(policy.selectors())
                .extracting(Selector::metric)
                .containsExactly(
                        "jvm_memory_used_bytes",
                        "jvm_memory_max_bytes",
                        "http_queue_size",
                        "http_server_requests_seconds",
                        "http_requests_failed_total",
                        "http_requests_total");
        assertThat(policy.decider("v1").controller()).isInstanceOf(GoalController.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mode: approve | mode: shadow | mode: shadow | mode: recommend | false
            mode: approve | holdout: 1m | holdout | strategy: progressive | true
            mode: approve | holdout: 0s | holdout | strategy: progressive | false
            mode: approve | combine: safest | combine | priority | true
            mode: approve | combine: priority | combine | priority | false
            mode: approve | ranges: [{min: 1, max: 9}] | ranges | range | false
            key: http.queue.maxSize | keys: [size] | keys | key | false
            kind: hard | kind: superhard | goal.kind: superhard | kind: hard | false
            kind: hard | gain: auto | goal.gain: auto | helps | false
            kind: hard | model: log;   gain: 1 | goal.model | helps | true
            kind: hard | model: log | goal.model | helps | false
            kind: hard | model: linear;   gain: 1 | goal.model | helps | false
            kind: hard | share: 2 | goal.share | a lower limits.maxStep | true
            kind: hard | share: 1 | goal.share | a lower limits.maxStep | false
            kind: hard | deputy: last(items) | goal.deputy | proxy | false
            for: 15m | when: 'last(calm) > 1' | return.when | steps.clear | false
            """)
    void aRemovedField_isRefusedWithItsReplacement_andPausesAStoredPolicyOnlyIfItMatters(
            String kept, String added, String field, String replacement, boolean pauses) {
        String text = (QUEUE + "---\n" + LEVEL).replaceFirst(kept, added.replace("; ", "\n  "));
        String message = field + " was removed (use " + replacement;

        assertThatThrownBy(() -> READER.read(text)).hasMessageContaining(message);
        List<Policy> stored = READER.readStored(text);
        assertThat(stored).hasSize(3);
        String unsupported = ((TuningPolicy) stored.get(0)).unsupported();
        if (pauses) assertThat(unsupported).startsWith(message);
        else assertThat(unsupported).isEmpty();
        assertThat(((TuningPolicy) stored.get(1)).unsupported()).isEmpty();
        assertThat(READER.guards(text)).hasSize(3);
    }

    @Test
    void renamedFieldsOfStoredPolicies_areReadAsTheirSuccessors() {
        List<Policy> stored = READER.readStored(QUEUE.replace("mode: approve", "mode: shadow")
                        .replace("kind: hard", "kind: superhard\n    deputy: max(queue_items, 10s)")
                + "---\n" + LEVEL.replace("return: {", "return: {when: 'last(calm) > 1', "));

        TuningPolicy queue = (TuningPolicy) stored.get(0);
        assertThat(queue.mode()).isEqualTo(Mode.RECOMMEND);
        assertThat(((Method.ByGoal) queue.method()).goal().kind()).isEqualTo(Goal.Kind.HARD);
        assertThat(queue.signals()).containsKey(GoalController.PROXY);
        assertThat(((TuningPolicy) stored.get(1)).signals().get("clear"))
                .extracting(Expression::text)
                .isEqualTo("last(calm) > 1");
    }

    @Test
    void storedHillClimbing_isReadWithItsKeys_butCannotRun() {
        String text = """
                kind: TuningPolicy
                metadata: {name: pool, app: orders}
                spec:
                  keys: [http.pool.size, http.queue.maxSize]
                  ranges: [{min: 1, max: 64}, {min: 8, max: 4096, scale: log}]
                  maximize: rate(http_ok_within_slo_total, 1m)
                  method: hillclimb
                  cohort: 20%
                  windows: 3
                  maxRegretPerDay: 2%
                """;

        assertMistake(text, 6, 13, "maximize was removed (use a goal or steps instead)");
        TuningPolicy stored = (TuningPolicy) READER.readStored(text).get(0);
        assertThat(stored.keys()).containsExactly("http.pool.size", "http.queue.maxSize");
        assertThatThrownBy(() -> stored.decider("v1")).hasMessageContaining("maximize was removed");
    }

    @Test
    void severalPolicies_mayStandInOneText() {
        List<Policy> policies = READER.read(LEVEL);

        TuningPolicy level = (TuningPolicy) policies.get(0);
        assertThat(level.mode())
                .as("nothing acts by itself unless its author says so")
                .isEqualTo(Mode.RECOMMEND);
        assertThat(level.signals()).containsOnlyKeys("when", "clear");
        assertThat(level.decider("v1").controller()).isNotNull();
        assertThat(level.action().strategy())
                .as("a word without guards changes at once")
                .isEqualTo(Action.Strategy.IMMEDIATE);
        assertThat(level.warmUpMillis()).isEqualTo(300_000);
        RolloutPolicy rollout = (RolloutPolicy) policies.get(1);
        assertThat(rollout.stages()).hasSize(4);
        assertThat(rollout.keys()).contains("http.*");
        assertThat(rollout.rollBackWhenInconclusive()).isFalse();
    }

    @Test
    void stepsBySize_areReadInOrder() {
        TuningPolicy policy = (TuningPolicy) READER.read("""
                        kind: TuningPolicy
                        metadata: {name: pool, app: orders}
                        spec:
                          key: pool.size
                          steps:
                            when: quantile(0.95, latency, 1m) > 0.25
                            size: quantile(0.95, latency, 1m)
                            at:
                              - {size: 0.25, change: -10%}
                              - {size: 0.5, change: -30%}
                              - {size: 1, set: 8}
                          return: {for: 10m, by: 10%, every: 5m}
                        """).get(0);

        Method.ByThreshold method = (Method.ByThreshold) policy.method();
        assertThat(method.controller().steps()).hasSize(3);
        assertThat(method.controller().steps().get(0).factor()).isEqualTo(0.9);
        assertThat(method.controller().back().factor()).isEqualTo(0.1);
    }

    @Test
    void aMistake_isRefusedWithItsPlace() {
        assertMistake(QUEUE.replace("kind: hard", "kind: firm"), 11, 11, "kind: firm (expected: one of soft, hard");
        assertMistake(QUEUE.replace("below: 0.80", "bellow: 0.80"), 9, 5, "one of below, above, track");
        assertMistake(QUEUE.replace("owner:", "owners:"), 3, 62, "unknown field: owners");
        assertMistake(QUEUE.replace("area=\"heap\"}, 30s) /", "area=\"heap\"}) /"), 9, 16, "no matching overload");
        assertMistake(QUEUE.replace("'quantile(0.95,", "'quantil(0.95,"), 16, 36, "undeclared reference");
        assertMistake(QUEUE.replace("Europe/Berlin", "Atlantis"), 20, 12, "tz: Atlantis");
        assertMistake(QUEUE.replace("0 9 * * FRI", "0 9 * *"), 20, 12, "");
        assertMistake(QUEUE.replace("25%", "a lot"), 19, 32, "expected: a number or a share");
        assertMistake(LEVEL.replace("set: WARN", "set: WARN, change: 10%"), 5, 10, "either set or change");
        assertMistake(LEVEL.replace("30%, 100%", "30%, 90%"), 11, 3, "expected: 100%");
        assertMistake("", 1, 1, "at least one document");
        assertMistake("kind: Cow\nmetadata: {name: a, app: b}\nspec: {}\n", 1, 7, "TuningPolicy or RolloutPolicy");
    }

    @Test
    void hostileTexts_areRefusedBeforeTheyCost() {
        assertMistake("a".repeat(PolicyReader.LENGTH_MAX + 1), 1, 1, "characters");
        assertThatThrownBy(() -> READER.read("[".repeat(5_000))).isInstanceOf(PolicyException.class);
        assertThatThrownBy(() -> READER.read("a: &x [1]\nb: *x\n")).isInstanceOf(PolicyException.class);
        assertThatThrownBy(() -> READER.read("a: &a [*a]\n")).isInstanceOf(PolicyException.class);
        assertThatThrownBy(() -> READER.read("kind: TuningPolicy\nkind: TuningPolicy\n"))
                .isInstanceOf(PolicyException.class);
        assertThatThrownBy(() -> READER.read("!!javax.script.ScriptEngineManager {}\n"))
                .isInstanceOf(PolicyException.class);
        assertThatThrownBy(() -> READER.read("kind: x\n---\n".repeat(40))).isInstanceOf(PolicyException.class);
    }

    @Test
    void freezes_holdForTheirTimeInTheirZone() {
        FreezeWindow freeze = new FreezeWindow("0 9 * * FRI", 3 * 3_600_000L, "Europe/Berlin", "sale");

        assertThat(freeze.holds(at("2026-01-02T07:59:59Z"))).isFalse();
        assertThat(freeze.holds(at("2026-01-02T08:00:00Z"))).isTrue();
        assertThat(freeze.holds(at("2026-01-02T10:59:59Z"))).isTrue();
        assertThat(freeze.holds(at("2026-01-02T11:00:00Z"))).isFalse();
        assertThat(freeze.holds(at("2026-07-03T07:30:00Z"))).as("summer time").isTrue();
        TuningPolicy policy = (TuningPolicy) READER.read(QUEUE).get(0);
        assertThat(policy.frozen(at("2026-01-02T09:00:00Z"))).isEqualTo("sale");
        assertThat(policy.frozen(at("2026-01-03T09:00:00Z"))).isEmpty();
    }

    @Test
    void whereAndHowAKeyIsChanged_isRead() {
        String text = QUEUE.replace("  envelope: [32, 1024]\n", """
                  file: pools.toml
                  range: {min: 8, max: 4096, step: 8, scale: log, relief: down}
                  priority: 7
                  strategy: atomic
                  verify: 5m
                """);

        Action action = ((TuningPolicy) READER.read(text).get(0)).action();

        assertThat(action)
                .isEqualTo(new Action(
                        "pools.toml",
                        List.of(new ValueRange(8, 4_096, 8, ValueRange.Scale.LOG, ValueRange.Relief.DOWN)),
                        Action.Strategy.ATOMIC,
                        7,
                        300_000,
                        false,
                        Double.POSITIVE_INFINITY));

        assertThatThrownBy(() -> READER.read(QUEUE.replace("  envelope: [32, 1024]\n", "")))
                .hasMessageContaining("expected: a range or an envelope");
        assertThatThrownBy(() -> READER.read(text.replace("pools.toml", "../etc/passwd")))
                .isInstanceOf(PolicyException.class);
    }

    private static long at(String time) {
        return Instant.parse(time).toEpochMilli();
    }

    private static void assertMistake(String text, int line, int column, String problem) {
        PolicyException mistake = catchThrowableOfType(PolicyException.class, () -> READER.read(text));
        assertThat(mistake).hasMessageContaining(problem);
        assertThat(List.of(mistake.line(), mistake.column()))
                .as(mistake.getMessage())
                .containsExactly(line, column);
    }

    @Test
    void aliasesAndTagPrefixes_countTowardsALimit() {
        String text = "t".repeat(10_000);
        for (String file : List.of(
                "[&a " + text + ", *a".repeat(30) + "]",
                "%TAG ! " + text + "\n---\n[" + "!a x, !a [], ".repeat(15) + "]"))
            assertThatThrownBy(() -> PolicyReader.documents(file)).hasMessageContaining("aliases and tags expanded");
    }

    @Test
    void storedPolicies_areReadDespiteExpensivePatterns() {
        String guards = IntStream.range(0, 10)
                .mapToObj(i -> "{name: g" + i + ", expr: 'last(m{a=~\"" + "\\\\pL".repeat(45) + "\"})'}")
                .collect(Collectors.joining(","));
        String text = QUEUE.substring(0, QUEUE.indexOf("guards:")) + "guards: [" + guards + "]";
        PolicyReader shared = new PolicyReader(new Language());

        assertThat(shared.readStored(text)).hasSize(1);
        assertThatThrownBy(() -> shared.read(text)).hasMessageContaining("elements in total");
    }

    @Test
    void expensivePatterns_areLimitedPerFile() {
        PolicyReader shared = new PolicyReader(new Language());
        for (String pattern : List.of(".{0,999}.{0,999}", "\\\\pL".repeat(8))) {
            String guard = "- {name: g, expr: 'last(m{a=~\"" + pattern + "\"})'}\n";
            assertThatThrownBy(() -> shared.guards("guards:\n" + guard.repeat(60)))
                    .hasMessageContaining("200000 elements in total");
            assertThat(shared.guards("guards:\n" + guard)).hasSize(1);
        }
    }
}
