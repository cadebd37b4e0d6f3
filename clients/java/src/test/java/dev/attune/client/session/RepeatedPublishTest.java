package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.file.FileClient;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.session.ServerFrame;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every attempt to publish a file has its own outcome, so the refusal of a retry says nothing about the attempt before it. */
final class RepeatedPublishTest {
    private final Members members = new Members();
    private final AtomicLong nanos = new AtomicLong();
    private final Session session =
            new Session(SessionOptions.of(List.of(URI.create("ws://a:1/s"))), members, nanos::get, () -> 0);
    private CompletableFuture<?> call;

    @BeforeEach
    void publish() {
        session.tick();
        members.greet();
        call = new FileClient(session, Duration.ofSeconds(10))
                .publish(new Coordinate("prod", "orders", "default", "app.properties"), Bytes.utf8("size=2"), "", 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"CONFLICT", "FAILED_PRECONDITION"})
    void refusedRetry_leavesTheOutcomeUnknown(ErrorCode refusal) {
        respond(ErrorCode.OUTCOME_UNKNOWN, 0);
        nanos.addAndGet(Duration.ofMillis(500).toNanos());
        session.tick();
        assertThat(members.sent).filteredOn("a1"::equals).hasSize(2);

        respond(refusal, 0);

        assertFailure(ErrorCode.OUTCOME_UNKNOWN);
    }

    @Test
    void rollbackAfterAnOpenOutcome_isFinal() {
        respond(ErrorCode.OUTCOME_UNKNOWN, 120_000);
        respond(ErrorCode.FAILED_PRECONDITION, 0);

        assertFailure(ErrorCode.FAILED_PRECONDITION);
    }

    private void respond(ErrorCode code, long retryAfterMillis) {
        members.open.get(0).say(new ServerFrame.Failure(1, code, "the reason", retryAfterMillis));
    }

    private void assertFailure(ErrorCode code) {
        assertThat(call)
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .havingCause()
                .withMessageContaining("the reason")
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}
