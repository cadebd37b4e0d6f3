package dev.attune.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class CatchUpGateTest {
    private final CompletableFuture<Boolean> hasSubstitute = new CompletableFuture<>();
    private boolean caughtUp;
    private final CatchUpGate gate = new CatchUpGate(() -> caughtUp, () -> hasSubstitute);

    @Test
    void besideAReadyNode_staysClosedUntilItHasCaughtUp() {
        assertThat(gate.isClosed()).isTrue();
        hasSubstitute.complete(true);
        run(100);
        assertThat(gate.isClosed()).isTrue();
        caughtUp = true;
        assertThat(gate.isClosed()).isFalse();
    }

    @Test
    void withoutAResponse_opensForGood() {
        run(ClientGate.GRACE_ROUNDS - 1);
        assertThat(gate.isClosed()).isTrue();
        run(1);
        assertThat(gate.isClosed()).isFalse();
        hasSubstitute.complete(true);
        run(1);
        assertThat(gate.isClosed()).isFalse();
    }

    private void run(int rounds) {
        for (int i = 0; i < rounds; i++) gate.runRound();
    }
}
