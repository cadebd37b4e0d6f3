package dev.attune.rollout.record;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TargetCauseTest {
    @ParameterizedTest
    @CsvSource({
        "LOST, it shut down; the rollout goes on without it, LEFT",
        "LOST, it shut down without a signal, ENDED_ITSELF",
        "LOST, it started with the release and shut down, LEFT_AT_START",
        "LOST, it did not restart: no new process started within 300 s, STALLED",
        "LOST, it did not restart: its host vanished: it was disconnected for 30 s during its turn, MISSED_TURN",
        "LOST, it did not restart: it was disconnected for 20 s, DIED_BEFORE_TURN",
        "LOST, it joined during the rollout and rejected the release: no, EXCUSED_NEWCOMER",
        "ACCEPTED, abstains: it is still starting, STARTING",
        "APPLIED, abstains: it did not switch to this release while it ran, NOT_SWITCHED",
        "OFFERED, a restart waits until it has started, START_AWAITED",
        "OFFERED, it has started, STARTED",
        "LOST, it was disconnected for 20 s, OTHER",
        "REJECTED, it shut down without a signal, OTHER"
    })
    void storedReason_keepsItsCause(InstanceState state, String reason, TargetCause cause) {
        assertThat(new InstanceProgress(state, reason, 1, 0).cause()).isEqualTo(cause);
    }
}
