package dev.attune.services.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class InlineReadsTest {
    private final List<Runnable> workerTasks = new ArrayList<>();

    @Test
    void shortRead_needsNoWorker() {
        assertThat(startOnSharedThread(() -> Futures.await(CompletableFuture.completedFuture("v"))))
                .isCompletedWithValue("v");
        assertThat(workerTasks).isEmpty();
    }

    @Test
    void readThatWouldWait_startsAgainOnAWorker() {
        CompletableFuture<String> slow = new CompletableFuture<>();

        CompletableFuture<String> read = startOnSharedThread(() -> Futures.await(slow));

        assertThat(read).isNotDone();
        slow.complete("v");
        workerTasks.forEach(Runnable::run);
        assertThat(read).isCompletedWithValue("v");
    }

    @Test
    void failure_isNotRetried() {
        assertThat(startOnSharedThread(() -> {
                    throw new IllegalStateException("bug");
                }))
                .isCompletedExceptionally();
        assertThat(workerTasks).isEmpty();
    }

    @Test
    void otherThreads_suchAsTheOneThatAppliesCommands_readNothingInline() {
        assertThat(InlineReads.run(workerTasks::add, () -> "v")).isNotDone();
    }

    private CompletableFuture<String> startOnSharedThread(Supplier<String> read) {
        return CompletableFuture.supplyAsync(
                        () -> InlineReads.run(workerTasks::add, read), task -> new SharedThread(task).start())
                .join();
    }

    private static final class SharedThread extends Thread implements Futures.NonBlockingThread {
        SharedThread(Runnable task) {
            super(task);
        }
    }
}
