package dev.attune.autopilot.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.verdict.Verdict;
import dev.attune.http.Json;
import org.junit.jupiter.api.Test;

final class EvidenceCollectorTest {
    @Test
    void evidenceBeyondTheLimit_keepsTheFailedApplication_andSaysWhatIsOmitted() {
        EvidenceCollector evidence = new EvidenceCollector();
        assertThat(evidence.annotate("fine")).isEqualTo("fine");

        for (int i = 0; i < 10; i++)
            evidence.add(
                    i == 7 ? Verdict.FAST_FAIL : Verdict.OK,
                    Json.object().put("number", i).put("reason", "x".repeat(200_000)));

        assertThat(evidence.applications())
                .extracting(each -> each.get("number").asInt())
                .containsExactly(0, 7);
        assertThat(evidence.annotate("failed")).endsWith("not shown: 8)");
    }
}
