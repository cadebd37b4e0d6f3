package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.client.config.ConfigClient;
import dev.attune.client.config.ConfigSource;
import dev.attune.client.config.Layers;
import dev.attune.client.config.MissingConfigException;
import dev.attune.client.websocket.Dial;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.SessionProtocol;
import java.io.EOFException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A start without an offline cache, whose usual timeout has passed at once. */
@Timeout(120)
final class StartWaitTest {
    private static final URI NODE = URI.create("ws://node");

    private final Members members = new Members();
    private final AtomicLong nanos = new AtomicLong();
    private final Session session = new Session(SessionOptions.of(List.of(NODE)), members, nanos::get, new Random(0));

    @Test
    void nodeThatIsCatchingUp_isAwaited() throws Exception {
        session.tick();
        members.open.get(0).receiver().closed("closed with 1013: " + SessionProtocol.CATCHING_UP);

        assertWaits(false);
    }

    @Test
    void slowNode_isAwaitedUnlessTheConfigurationIsOptional() throws Exception {
        members.overloaded.add(NODE);
        failRepeatedly(session);

        assertThat(start(false)).isEqualTo(ConfigSource.NONE);
        assertWaits(true);
    }

    @Test
    void nodeThatClosesHandshakes_countsAsSlow() {
        Connector busy =
                (endpoint, receiver) -> CompletableFuture.failedFuture(new EOFException(Dial.CLOSED_IN_HANDSHAKE));
        try (Session refused = new Session(SessionOptions.of(List.of(NODE)), busy, nanos::get, new Random(0))) {
            failRepeatedly(refused);
            assertThat(refused.mayBeSlow()).isTrue();
        }
    }

    @Test
    void deadNode_isNotAwaited() {
        members.dead.add(NODE);
        failRepeatedly(session);

        assertThatThrownBy(() -> start(true))
                .isInstanceOf(MissingConfigException.class)
                .hasMessageContainingAll("prod/orders", "no node answers", "no offline cache", "client.optional()");
    }

    private void failRepeatedly(Session failing) {
        while (!failing.isUnreachable()) {
            nanos.addAndGet(Duration.ofSeconds(10).toNanos());
            failing.tick();
        }
    }

    private void assertWaits(boolean required) throws InterruptedException {
        Thread starting = new Thread(new FutureTask<>(() -> start(required)));
        starting.start();
        starting.join(500);
        assertThat(starting.isAlive()).isTrue();
        starting.interrupt();
        starting.join();
    }

    private ConfigSource start(boolean required) {
        var host = new ConfigClient.Host(
                Runnable::run, Runnable::run, null, Layers.NONE, Duration.ofSeconds(10), () -> null);
        var client = new ConfigClient(session, host, Duration.ZERO, Duration.ZERO, Duration.ofHours(1));
        return (required ? client : client.optional())
                .config(InstanceSpec.of("a", "prod", "orders"))
                .source();
    }
}
