package dev.attune.e2e.days;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The clock, the timer and the workers of a node that runs on one thread. */
final class VirtualTime {
    private static final long PERIOD_MILLIS_MIN = 500;

    private final Thread owner = Thread.currentThread();
    private final Queue<Runnable> fromOtherThreads = new ConcurrentLinkedQueue<>();
    private final Queue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::dueMillis).thenComparingLong(Task::number));
    private long millis;
    private long scheduled;

    /** @param periodMillis 0 for a task that runs once */
    private record Task(long dueMillis, long number, long periodMillis, Runnable work) {}

    VirtualTime(long startMillis) {
        millis = startMillis;
    }

    long millis() {
        return millis;
    }

    Clock clock() {
        return ((InstantSource) () -> Instant.ofEpochMilli(millis)).withZone(ZoneOffset.UTC);
    }

    /** Returns workers that run a task at once. */
    Executor workers() {
        return task -> {
            if (Thread.currentThread().equals(owner)) task.run();
            else fromOtherThreads.add(task);
        };
    }

    /** Returns a timer whose tasks cannot be cancelled. To save time, it runs a task at most twice a second. */
    ScheduledExecutorService timer() {
        return (ScheduledExecutorService) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ScheduledExecutorService.class}, this::invoke);
    }

    private @Nullable Object invoke(Object timer, Method method, Object[] arguments) {
        if (!method.getName().startsWith("schedule"))
            throw new UnsupportedOperationException(timer.getClass() + "." + method.getName());
        TimeUnit unit = (TimeUnit) arguments[arguments.length - 1];
        long period = arguments.length == 4 ? Math.max(PERIOD_MILLIS_MIN, unit.toMillis((Long) arguments[2])) : 0;
        schedule(Math.max(1, unit.toMillis((Long) arguments[1])), period, (Runnable) arguments[0]);
        return null;
    }

    void every(long periodMillis, Runnable work) {
        schedule(periodMillis, periodMillis, work);
    }

    private void schedule(long delayMillis, long periodMillis, Runnable work) {
        tasks.add(new Task(millis + delayMillis, scheduled++, periodMillis, work));
    }

    /** Runs the tasks that become due within a time. */
    void pass(long durationMillis) {
        long end = millis + durationMillis;
        while (!fromOtherThreads.isEmpty()) fromOtherThreads.remove().run();
        while (!tasks.isEmpty() && tasks.element().dueMillis <= end) {
            Task next = tasks.remove();
            millis = next.dueMillis;
            next.work.run();
            if (next.periodMillis > 0) every(next.periodMillis, next.work);
        }
        millis = end;
    }
}
