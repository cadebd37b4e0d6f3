package dev.attune.server.keyspace;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StackDepthGuardTest {
    private static final int READS = 20_000;
    private static final long PREEMPTED_MILLIS = 50;

    private final ExecutorService readers = Executors.newFixedThreadPool(2);

    @AfterEach
    void stopReaders() {
        readers.shutdownNow();
    }

    @Test
    void callerThatIsPreemptedAfterEveryRead_doesNotOverflowTheStack() {
        assertThat(readFrom(0, Thread.currentThread()))
                .succeedsWithin(Duration.ofMinutes(1))
                .isEqualTo(READS);
    }

    @Test
    void readsOnAShallowStack_stayOnTheirThread() {
        for (int i = 0; i < READS; i++)
            assertThat(StackDepthGuard.start(() -> completedFuture(Thread.currentThread()), readers))
                    .isCompletedWithValue(Thread.currentThread());
    }

    private CompletableFuture<Integer> readFrom(int index, Thread preempted) {
        if (index == READS) return completedFuture(index);
        CompletableFuture<Integer> read = StackDepthGuard.start(() -> completedFuture(index + 1), readers);
        if (Thread.currentThread().equals(preempted))
            read.copy()
                    .completeOnTimeout(0, PREEMPTED_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        return read.thenCompose(next -> readFrom(next, preempted));
    }
}
