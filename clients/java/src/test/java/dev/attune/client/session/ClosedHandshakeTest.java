package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.websocket.Dial;
import java.io.EOFException;
import java.net.URI;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client has lost its only node, whose load it does not know. Each further TLS handshake is closed. */
final class ClosedHandshakeTest {
    private final Members members = new Members();
    private long nanos;

    @ParameterizedTest
    @CsvSource({"1, 5000", "500, 15000"})
    void backoff_growsOnlyIfTheHandshakeHadToWait(long closedAfterMillis, long backoffMillisMax) {
        Connector connector = (endpoint, receiver) -> {
            if (members.asked.isEmpty()) return members.connect(endpoint, receiver);
            nanos += TimeUnit.MILLISECONDS.toNanos(closedAfterMillis);
            return CompletableFuture.failedFuture(new EOFException(Dial.CLOSED_IN_HANDSHAKE));
        };
        SessionOptions options = SessionOptions.of(List.of(URI.create("wss://node:1")));
        try (Session session = new Session(options, connector, () -> nanos, new Random(1))) {
            session.tick();
            members.greet();
            members.open.get(0).receiver().closed("killed");

            long longest = 0;
            for (int i = 0; i < 200; i++) {
                session.tick();
                long backoff = session.dialInNanos();
                if (backoff == Long.MAX_VALUE) continue;
                longest = Math.max(longest, backoff);
                nanos += backoff;
            }

            assertThat(TimeUnit.NANOSECONDS.toMillis(longest)).isBetween(backoffMillisMax / 2, backoffMillisMax);
        }
    }
}
