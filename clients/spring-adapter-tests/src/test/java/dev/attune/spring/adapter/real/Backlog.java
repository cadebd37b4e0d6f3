package dev.attune.spring.adapter.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Keeps a pool busy with more tasks than it can run, and checks that a lower size takes effect before they run out. */
final class Backlog {
    private static final int TASKS = 60;

    private final Semaphore gate = new Semaphore(0, true);
    private final AtomicInteger finished = new AtomicInteger();

    private Backlog() {}

    /** Waits until the pool runs at least {@code from} tasks, lowers its size, and expects at most {@code to} once those have ended. */
    static void assertShrinks(Consumer<Runnable> pool, int from, int to, Runnable lower) {
        Backlog backlog = new Backlog();
        try {
            for (int i = 1; i <= TASKS; i++) {
                int running = Math.min(i, from);
                pool.accept(backlog::runTask);
                RunningApplication.awaitTrue(() -> backlog.gate.getQueueLength() >= running);
            }
            lower.run();
            for (int i = 0; i < TASKS / 2; i++) backlog.finishOldest();
            assertThat(backlog.gate.getQueueLength()).as("running tasks").isLessThanOrEqualTo(to);
        } finally {
            backlog.gate.release(TASKS);
        }
        RunningApplication.awaitTrue(() -> backlog.finished.get() == TASKS);
    }

    /** Returns a pool that runs each task on a new thread, with a connection. */
    static Consumer<Runnable> borrowFrom(DataSource connections) {
        return task -> new Thread(() -> {
                    try (Connection connection = connections.getConnection()) {
                        if (!connection.isClosed()) task.run();
                    } catch (SQLException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .start();
    }

    private void runTask() {
        gate.acquireUninterruptibly();
        finished.incrementAndGet();
    }

    private void finishOldest() {
        int before = finished.get();
        gate.release();
        RunningApplication.awaitTrue(() -> finished.get() > before && gate.hasQueuedThreads());
    }
}
