package dev.attune.e2e.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.process.ProcessResult;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The workload of users' writes on one healthy node. It needs no root. */
@OnlyInLongRun
final class WriteOutcomesIT {
    private static final Pattern ROW = Pattern.compile("\\| raft, 1 healthy node( \\| [1-9]\\d*){3} \\|");

    @Test
    @DisplayName("R13: concurrent writes of good and bad values each get their true outcome")
    void concurrentWrites_haveTrueOutcomes() throws Exception {
        ProcessResult ended = CampaignIT.runWrites(
                "--loopback --engine raft --cluster healthy_single --faults KILL --environments 8 --operations 300 --keep target/campaign-healthy");
        assertThat(ended.code()).as(ended.text()).isZero();
        assertThat(ended.text())
                .as("some are released, refused and rolled back")
                .containsPattern(ROW);
        assertThat(ended.text()).contains("Writes with a canary stage: {", "Retries with a request id: {");
    }

    @Test
    @DisplayName("R15: deployments, scale-downs and short jobs fail no good write")
    void goodWritesAmongDeployments_allSucceed() throws Exception {
        ProcessResult ended = CampaignIT.run(List.of(
                "--workload deployments --seed 1 --loopback --engine raft --cluster single --faults KILL --environments 8 --operations 1000 --keep target/campaign-deployments"
                        .split(" ")));
        assertThat(ended.code()).as(ended.text()).isZero();
        assertThat(ended.text()).contains("Good values that failed: 0 of 1,");
    }
}
