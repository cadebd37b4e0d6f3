package dev.attune.autopilot.tuning.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.TuningBudgets;
import dev.attune.http.metrics.MetricsText;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Budgets, stops and alerts of running policies. */
class PolicySafetyTest {
    private static final String LABELS = "{environment=\"prod\",application=\"orders\",policy=\"queue\"}";

    private final TuningFixture bed = new TuningFixture();
    private final TuningHost host = bed.host(1);

    @BeforeEach
    void start() {
        bed.put(TuningFixture.FILE, "queue:\n  size: 256\n");
        bed.put(TuningFixture.POLICIES, TuningFixture.POLICY);
    }

    @AfterEach
    void close() {
        bed.close();
    }

    @Test
    void aKeyThatNeedsARestart_isRolledBack_andStopsThePolicy() {
        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);
        assertThat(bed.value()).isEqualTo("128");

        InstanceSpec spec = InstanceSpec.of("i0", "prod", "orders");
        KeyReport keys =
                new KeyReport(List.of(new KeyStatus("queue.size", KeyStatus.Effect.RESTART_REQUIRED)), List.of(), 0);
        bed.reporting.report(spec, new ClientFrame.FileState("application.yaml", 2, true, "", keys));
        bed.steps(host, 3);

        assertThat(bed.value()).isEqualTo("256");
        assertThat(alert("trip").orElseThrow().value().toUtf8()).contains("do not apply queue.size (restart_required)");
        assertThat(alert("revert")).isPresent();
        assertThat(metrics())
                .contains(
                        "attune_tuning_policy_tripped" + LABELS + " 1",
                        "attune_tuning_policy_reverts_total" + LABELS + " 1");
    }

    @Test
    void anEnvironmentWithoutBudget_refusesAdjustments_butNotRelief() {
        put(
                EnvironmentSettings.key("prod"),
                new EnvironmentSettings(0, List.of(), 0, 0, new TuningBudgets(0, 20, 0)).encode());
        bed.steps(host, 8);
        assertThat(bed.value()).isEqualTo("256");
        assertThat(bed.newest(TuningFixture.QUEUE).said().sentence()).contains("of the environment", "[BUDGET]");

        bed.signals.level("heap", 0.9);
        bed.steps(host, 6);
        assertThat(Integer.parseInt(String.valueOf(bed.value()))).isLessThan(256);
    }

    @Test
    void aLongGapInTheData_raisesOneAlert_andItsDecisionsAreFolded() {
        bed.signals.silent(true);
        bed.steps(host, 65);
        long raised = alert("data-gap").orElseThrow().modRevision();
        bed.steps(host, 5);

        assertThat(alert("data-gap").orElseThrow().modRevision()).isEqualTo(raised);
        assertThat(metrics()).containsPattern("attune_tuning_policy_no_data_seconds\\S+ 6\\d\\d\n");
        assertThat(PolicyQueryService.fold(bed.views.decisions(TuningFixture.QUEUE, 0, 50, true)))
                .extracting(PolicyQueryService.Folded::count)
                .containsExactly(50);
    }

    @Test
    void theValueAndTheTimeWithinTheGoal_areReported() {
        bed.holds.pin(TuningFixture.ANA, TuningFixture.FILE, "queue.size", Optional.empty(), 0, "sale");
        bed.steps(host, 30);
        bed.signals.level("heap", 0.9);
        bed.steps(host, 30);

        var state = bed.state(TuningFixture.QUEUE);
        assertThat(state.health().goalTime())
                .isNotNull()
                .satisfies(time -> assertThat(time.share()).isBetween(0.4, 0.6));
        assertThat(metrics())
                .contains("attune_tuning_policy_value" + LABELS + " " + Double.parseDouble(state.expected()));
    }

    @Test
    void aGoalThatIsMissedWhileTheKeyIsPinned_raisesOneAlertWithTheReason() {
        bed.holds.pin(TuningFixture.ANA, TuningFixture.FILE, "queue.size", Optional.empty(), 0, "sale");
        bed.steps(host, 15);
        assertThat(alert("lost-goal")).isEmpty();

        bed.signals.level("heap", 0.9);
        bed.steps(host, 11);
        KeyValue raised = alert("lost-goal").orElseThrow();
        assertThat(raised.value().toUtf8()).contains("the policy may not act", "pinned", "sale");
        bed.steps(host, 5);
        assertThat(alert("lost-goal")).contains(raised);
        assertThat(metrics()).contains("attune_tuning_policy_goal_lost" + LABELS + " 1");

        bed.signals.level("heap", 0.5);
        bed.steps(host, 5);
        assertThat(metrics()).contains("attune_tuning_policy_goal_lost" + LABELS + " 0");
    }

    @ParameterizedTest
    @CsvSource({" soft, 'tick: 10s', true", " hard, 'tick: 10s', false", " soft, 'onMissing: hold', false"})
    void aLoweredLimit_returnsWhenMetricsStop(String kind, String limits, boolean returns) {
        bed.put(
                TuningFixture.POLICIES,
                TuningFixture.POLICY
                        .replace("heap", "refused")
                        .replace("hard, gain: 0.0005", kind + ", helps: lower")
                        .replace("tick: 10s, urgentCooldown: 1m", limits));
        bed.signals.level("refused", id -> Integer.parseInt(String.valueOf(bed.value())) / 100.0);
        bed.steps(host, 20);
        assertThat(bed.value()).isNotEqualTo("256");

        bed.signals.silent(true);
        bed.steps(host, 45);

        assertThat("256".equals(bed.value())).isEqualTo(returns);
        assertThat(bed.newest(TuningFixture.QUEUE).said().code()).isEqualTo("NO_DATA");
    }

    @Test
    void instancesWithoutMetrics_countTowardsTheTotal() {
        bed.put(TuningFixture.POLICIES, TuningFixture.POLICY + "  total: 512\n");
        bed.steps(host, 8);
        bed.fleet(List.of("i0", "i1", "a", "b", "c", "d", "e", "f"), () -> {});

        bed.steps(host, 1);

        assertThat(bed.value()).isEqualTo("64");
    }

    @Test
    void aGoalThatIsMissedAtTheBound_raisesAnAlert() {
        bed.put(TuningFixture.FILE, "queue:\n  size: 32\n");
        bed.signals.level("heap", 0.9);
        bed.steps(host, 10);

        assertThat(alert("lost-goal").orElseThrow().value().toUtf8()).contains("the goal cannot be held");
        assertThat(metrics()).contains("attune_tuning_policy_goal_lost" + LABELS + " 1");
    }

    private Optional<KeyValue> alert(String kind) {
        return bed.reads.one(SystemKeys.of("notify/alert/prod/orders/queue/" + kind), ReadLevel.LINEARIZABLE);
    }

    private String metrics() {
        MetricsText out = new MetricsText();
        bed.services.metrics().writeTo(out);
        return out.toString();
    }

    private void put(Bytes key, Bytes value) {
        bed.reads.run(new Operation.Txn(List.of(), List.of(Operation.Put.of(key, value)), List.of()));
    }
}
