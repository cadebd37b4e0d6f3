package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.kv.KvClient;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ServerFrame;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The timer thread ends calls while the thread of a new connection sends those that have waited for it. */
final class ExpiredCallTest {
    private final Members members = new Members();
    private final AtomicLong nanos = new AtomicLong();
    private final Session session =
            new Session(SessionOptions.of(List.of(URI.create("ws://a:1/s"))), members, nanos::get, () -> 0);
    private final KvClient keys =
            new KvClient(session, new RequestIds(1), Runnable::run, nanos::get, Duration.ofSeconds(1));

    @Test
    void writeThatExpiresDuringAReconnection_isNotSentAfterItsFailure() {
        session.tick();
        Call<Void> expired = new Call<>(true, Duration.ofSeconds(1).toNanos()) {
            @Override
            protected ClientFrame frame(long id) {
                return new ClientFrame.Compact(id, 1);
            }

            @Override
            protected void answered(ServerFrame.Result result) {
                complete(null);
            }

            @Override
            protected void failed(ErrorCode code, String message) {
                completeExceptionally(new AttuneException(code, message));
            }
        };
        var unused = session.submit(expired);
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        session.tick();

        // The connection's thread may have listed the call before the timer ended it.
        assertThat(expired.startAttempt((Link) members.open.get(0).receiver())).isFalse();
        members.greet();

        assertFailure(expired, ErrorCode.DEADLINE_EXCEEDED);
        assertThat(members.sent).doesNotContain("a1");
    }

    @Test
    void writeThatWasSentBeforeItExpired_hasAnUnknownOutcome() {
        session.tick();
        var sent = keys.put(Bytes.utf8("key"), Bytes.EMPTY);
        members.greet();

        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        session.tick();

        assertThat(members.sent).contains("a1");
        assertFailure(sent, ErrorCode.OUTCOME_UNKNOWN);
    }

    private static void assertFailure(CompletableFuture<?> call, ErrorCode code) {
        assertThat(call)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}
