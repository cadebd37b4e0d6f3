package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.kv.KvClient;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member ends the session at a frame that is too large for it, and with it the calls of everybody else. */
final class LargeCallTest {
    private final Members members = new Members();
    private final Session session =
            new Session(SessionOptions.of(List.of(URI.create("ws://a:1/s"))), members, () -> 1, () -> 0);
    private final KvClient keys =
            new KvClient(session, new RequestIds(1), Runnable::run, () -> 1, Duration.ofSeconds(10));

    @BeforeEach
    void connect() {
        session.tick();
    }

    @Test
    void member_isSentTheSizeOfTheLargestFile_andNotMuchMore() {

        members.greet();

        keys.put(Bytes.utf8("key"), Bytes.wrap(new byte[2 << 20]));
        var larger = keys.put(Bytes.utf8("key"), Bytes.wrap(new byte[3 << 20]));

        assertThat(members.sent).containsExactly("a1");
        assertTooLarge(larger);
    }

    private static void assertTooLarge(CompletableFuture<?> call) {
        assertThat(call)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.TOO_LARGE));
    }
}
