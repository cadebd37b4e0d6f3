package dev.attune.autopilot.verdicts;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.signals.expression.Language;
import dev.attune.tuning.policy.PolicyReader;
import org.junit.jupiter.api.Test;

final class GuardChartsTest {
    @Test
    void marginOfPromQl_isDrawnWhereItIsChecked() {
        var guards = new PolicyReader(new Language())
                .guards("guards: [{name: q, promql: 'up{pod=~\"$group\"}', worse: down, margin: 25%}]");

        var metric = requireNonNull(new GuardCharts().describe(new SignalScope("prod", "orders"), guards.get(0)));

        assertThat(metric.tolerated()).isEqualTo(-0.25);
    }
}
