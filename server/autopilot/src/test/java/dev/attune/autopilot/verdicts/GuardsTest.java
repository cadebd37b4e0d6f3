package dev.attune.autopilot.verdicts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.health.guards.GuardSpec;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class GuardsTest {
    private static final String TEXT =
            """
            guards:
              - {name: failures, counts: [failed_total, requests_total]}
              - {name: queue, expr: 'avg(queue, 30s)', critical: true}
              - {name: errors, http: errors}
            """;

    @Test
    void limitOfLatency_needsLevel6_unlessItsRolloutIsRunning() {
        String text = "guards: [{name: slow, http: latency, limit: 0.5}]";
        Guards earlier = new Guards(() -> new CompatibilityLevel(5));

        assertThatThrownBy(() -> earlier.readNew(text)).hasMessageContaining("level 6");
        assertThat(earlier.read(text)).isEqualTo(new Guards(() -> CompatibilityLevel.NEWEST).readNew(text));
    }

    @Test
    void guardsKeepTheFirstVersionsDefaults_untilTheLevelIsRaised() {
        AtomicInteger level = new AtomicInteger();
        Guards guards = new Guards(() -> new CompatibilityLevel(level.get()));

        List<GuardSpec> first = guards.read(TEXT);
        level.set(1);
        List<GuardSpec> raised = guards.read(TEXT);

        assertThat(first).extracting(each -> each.guard().critical()).containsExactly(false, true, true);
        assertThat(((GuardSpec.Events) first.get(0)).absentIsZero()).isTrue();
        assertThat(raised).allMatch(each -> each.guard().critical());
        assertThat(((GuardSpec.Events) raised.get(0)).absentIsZero()).isFalse();
    }
}
