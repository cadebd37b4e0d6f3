package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("R17: a staged rollout finds an instance whose listener hangs, although it still sends heartbeats")
final class StuckInstanceTest extends VotingFixture {
    @Test
    void hungBystander_isNamed_andGetsTheReleaseLater() throws InterruptedException {
        connect("i1", new Pool());
        HungListener listener = new HungListener();
        Config stuck = connect("i2", listener);
        ok("set " + file + " log debug --strategy immediate -o json");
        listener.hung.await();

        assertThat(ok("release " + environment + " --set orders/app.properties:size=2 --strategy staged --stage 1:0"
                        + " --deadline 10 --wait"))
                .contains("orders/i2 dropped out: it was unresponsive before it got the release");

        unblocked.countDown();
        await().until(() -> stuck.getString("size", "").equals("2"));
    }

    private final class HungListener extends Pool {
        final CountDownLatch hung = new CountDownLatch(1);

        @Override
        public void apply(ConfigChange change) {
            if (!change.changedKeys().contains("log")) return;
            hung.countDown();
            awaitUnblocked();
        }
    }
}
