package dev.attune.services.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class BatchingExecutorTest {

    private final Queue<Runnable> turns = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private final BatchingExecutor executor =
            new BatchingExecutor(new OrderedExecutor(turns::add, e -> events.add("escaped " + e)), 3);

    private void submit(String name) {
        executor.submit(() -> events.add("run " + name)).thenRun(() -> events.add("done " + name));
    }

    private void runQueuedCalls() {
        while (!turns.isEmpty()) turns.remove().run();
    }

    @Test
    void queuedCalls_completeInOrderWhenTheBatchIsFullOrNothingFollows() {
        List.of("a", "b", "c", "d").forEach(this::submit);
        runQueuedCalls();

        assertThat(events).containsExactly("run a", "run b", "run c", "done a", "done b", "done c", "run d", "done d");
    }

    @Test
    void failedLastCall_stillEndsItsBatch() {
        submit("a");
        CompletableFuture<Boolean> failed = executor.submit(() -> {
            throw new IllegalStateException("broken");
        });
        runQueuedCalls();

        assertThat(events).containsExactly("run a", "done a");
        assertThatThrownBy(() -> failed.getNow(true)).hasRootCauseMessage("broken");
    }
}
