package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.http.memory.CountChecks;
import dev.attune.http.memory.LargeWork;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class CountChecksTest {
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    @AfterEach
    void finishCount() {
        finished.complete(null);
        await().ignoreExceptions().untilAsserted(() -> CountChecks.run(() -> {}).join());
    }

    @Test
    void slowCount_isRefusedIfLargeWorkArrives() {
        CompletableFuture<Void> counted = CountChecks.run(finished::join);

        LargeWork.execute(() -> {});

        assertThat(counted)
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withMessageContaining("too busy to count");
    }

    @Test
    void slowCount_finishesOnAnIdleNode() {
        CompletableFuture<Void> counted = CountChecks.run(finished::join);
        await().during(Duration.ofSeconds(1)).until(() -> !counted.isDone());

        finished.complete(null);

        assertThat(counted).succeedsWithin(Duration.ofMinutes(1));
    }
}
