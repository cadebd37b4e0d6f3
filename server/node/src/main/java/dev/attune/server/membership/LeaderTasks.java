package dev.attune.server.membership;

import dev.attune.http.metrics.MetricsText;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.server.state.NodeThreads;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs periodic tasks that may block, each on a virtual thread of its own, while this node leads or meets another condition. A run that fails
 * is logged and counted, and the task runs again at its next time. Two runs of one task never overlap.
 */
public final class LeaderTasks {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderTasks.class);

    private final NodeThreads threads;
    private final BooleanSupplier leading;
    private final Map<String, AtomicLong> failures = new ConcurrentSkipListMap<>();

    public LeaderTasks(NodeThreads threads, BooleanSupplier leading) {
        this.threads = threads;
        this.leading = leading;
    }

    /** Returns the tasks that run whether or not this node leads. */
    public static LeaderTasks onEveryNode(NodeThreads threads) {
        return new LeaderTasks(threads, () -> true);
    }

    /** Runs a task after each period. */
    public void every(long seconds, String name, Runnable task) {
        start(seconds * 1_000, seconds * 1_000, name, task);
    }

    /** Runs a task now, and after each period. */
    public void repeat(long periodMillis, String name, Runnable task) {
        start(0, periodMillis, name, task);
    }

    private void start(long delayMillis, long periodMillis, String name, Runnable work) {
        Task task = new Task(name, work);
        failures.put(name, task.failed);
        Thread.ofVirtual().name("attune-" + name).start(() -> {
            for (long pauseMillis = delayMillis; !awaitStop(pauseMillis); ) {
                long startNanos = System.nanoTime();
                task.run();
                pauseMillis = periodMillis - (System.nanoTime() - startNanos) / 1_000_000 % periodMillis;
            }
        });
    }

    /** Sleeps, and returns true as soon as the node stops. */
    private boolean awaitStop(long millis) {
        try {
            return threads.timer().awaitTermination(millis, TimeUnit.MILLISECONDS)
                    || threads.timer().isShutdown();
        } catch (InterruptedException e) {
            return true;
        }
    }

    /** Writes the number of failed runs of each task. */
    public void writeTo(MetricsText out) {
        var family =
                out.family("attune_task_failures_total", "counter", "Failed runs of the leader's background tasks");
        failures.forEach((task, count) -> family.sample(MetricsText.label("task", task), count.get()));
    }

    private final class Task {
        private final String name;
        private final Runnable work;
        private final AtomicLong failed = new AtomicLong();
        // A task that runs every second logs a lasting failure once.
        private String loggedFailure = "";

        Task(String name, Runnable work) {
            this.name = name;
            this.work = work;
        }

        void run() {
            try {
                if (leading.getAsBoolean()) work.run();
                threads.failures().clear(name);
                loggedFailure = "";
            } catch (RuntimeException | Error e) {
                // The next leader takes over.
                if (threads.timer().isShutdown() || !leading.getAsBoolean()) return;
                threads.failures().record(name, e);
                failed.incrementAndGet();
                if (!loggedFailure.equals(e.toString())) log(e);
                loggedFailure = e.toString();
            }
        }

        /** Only a bug needs a stack trace. */
        private void log(Throwable failure) {
            if (failure instanceof AttuneException known && known.code() != ErrorCode.INTERNAL)
                LOG.warn("event=task-failed task={} reason=\"{}\"", name, failure.getMessage());
            else LOG.warn("event=task-failed task={}", name, failure);
        }
    }
}
