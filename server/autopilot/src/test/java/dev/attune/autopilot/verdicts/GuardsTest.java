package dev.attune.autopilot.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.guards.GuardSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GuardsTest {
    private static final String TEXT = """
            guards:
              - {name: failures, counts: [failed_total, requests_total]}
              - {name: queue, expr: 'avg(queue, 30s)', critical: true}
              - {name: errors, http: errors}
            """;

    @Test
    void guards_areCritical_andNeedTheirCounters() {
        List<GuardSpec> guards = new Guards().read(TEXT);

        assertThat(guards).allMatch(each -> each.guard().critical());
        assertThat(((GuardSpec.Events) guards.get(0)).absentIsZero()).isFalse();
    }
}
