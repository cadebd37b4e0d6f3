package dev.attune.server.membership;

import dev.attune.http.metrics.MetricsText;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.server.state.NodeThreads;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the periodic tasks of the leader. A run that fails is logged and counted, and the task runs again at its next time. */
public final class LeaderTasks {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderTasks.class);

    private final NodeThreads threads;
    private final BooleanSupplier leading;
    private final Map<String, AtomicLong> failures = new ConcurrentSkipListMap<>();

    public LeaderTasks(NodeThreads threads, BooleanSupplier leading) {
        this.threads = threads;
        this.leading = leading;
    }

    /** Runs a task, which may block, while this node leads. Two runs of one task never overlap. */
    public void every(long seconds, String name, Runnable task) {
        Task repeated = new Task(name, task);
        failures.put(name, repeated.failed);
        threads.timer().scheduleWithFixedDelay(repeated::start, seconds, seconds, TimeUnit.SECONDS);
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
        private final AtomicBoolean running = new AtomicBoolean();
        private final AtomicLong failed = new AtomicLong();
        // A task that runs every second logs a lasting failure once.
        private volatile String loggedFailure = "";

        Task(String name, Runnable work) {
            this.name = name;
            this.work = work;
        }

        void start() {
            if (!leading.getAsBoolean()) threads.failures().clear(name);
            else if (running.compareAndSet(false, true)) threads.background().execute(this::run);
        }

        private void run() {
            try {
                work.run();
                threads.failures().clear(name);
                loggedFailure = "";
            } catch (RuntimeException e) {
                // The next leader takes over.
                if (!leading.getAsBoolean()) return;
                threads.failures().record(name, e);
                failed.incrementAndGet();
                if (!loggedFailure.equals(e.toString())) log(e);
                loggedFailure = e.toString();
            } finally {
                running.set(false);
            }
        }

        /** Only a bug needs a stack trace. */
        private void log(RuntimeException failure) {
            if (failure instanceof AttuneException known && known.code() != ErrorCode.INTERNAL)
                LOG.warn("event=task-failed task={} reason=\"{}\"", name, failure.getMessage());
            else LOG.warn("event=task-failed task={}", name, failure);
        }
    }
}
