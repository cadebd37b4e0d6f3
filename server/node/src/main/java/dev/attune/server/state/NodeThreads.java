package dev.attune.server.state;

import dev.attune.http.WorkerPool;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.problems.TaskFailures;
import io.vertx.core.Context;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/** The threads of one node besides those of the engine, the transport and the listener. */
public final class NodeThreads implements AutoCloseable {
    private static final int BACKGROUND_THREADS = 32;

    private final ScheduledThreadPoolExecutor timer;
    private final ExecutorService readers;
    private final ExecutorService workers;

    private final ScheduledExecutorService backups;
    private final ScheduledExecutorService watchdog;
    private final WorkerPool requests;
    private final WorkerPool background;
    private final TaskFailures failures;

    public NodeThreads(String node) {
        failures = new TaskFailures(node);
        timer = new ScheduledThreadPoolExecutor(1, factory("attune-timer-" + node));
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        backups = Executors.newSingleThreadScheduledExecutor(factory("attune-backup-" + node));
        watchdog = Executors.newSingleThreadScheduledExecutor(factory("attune-watchdog-" + node));
        CarrierGuard carriers = new CarrierGuard();
        var unused = watchdog.scheduleWithFixedDelay(
                carriers::check, CarrierGuard.PERIOD_MILLIS, CarrierGuard.PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        requests = new WorkerPool("attune-call-" + node, WorkerPool.REQUEST_THREADS);
        background = new WorkerPool("attune-task-" + node, BACKGROUND_THREADS);
        Runtime jvm = Runtime.getRuntime();
        // A thread can need many megabytes to parse even a small file.
        int count = (int) Math.max(2, Math.min(jvm.availableProcessors() / 2, jvm.maxMemory() / (80 << 20)));
        readers = createSharedPool("attune-read-" + node, count);
        workers = createSharedPool("attune-work-" + node, count);
    }

    /** Returns the thread for short periodic tasks, which must not block. */
    public ScheduledExecutorService timer() {
        return timer;
    }

    /** Returns the thread that detects a stall. Its tasks must not read the state, whose lock may wait for the disk. */
    public ScheduledExecutorService watchdog() {
        return watchdog;
    }

    /** Returns the threads for small reads of the state that waited for something. */
    public ExecutorService readers() {
        return readers;
    }

    /** Returns the threads for parsing, validation, subscriptions and metrics. */
    public ExecutorService workers() {
        return workers;
    }

    /** Returns the threads on which sessions and compatibility APIs call the blocking services. */
    public WorkerPool requests() {
        return requests;
    }

    /** Returns the threads for the node's own blocking tasks, which must not wait behind requests. */
    public Executor background() {
        return background;
    }

    /** Returns where periodic tasks report their results, for the list of problems. */
    public TaskFailures failures() {
        return failures;
    }

    /** Returns whether small requests wait for the calling thread, so that it must not do large work. */
    public static boolean servesSmallRequests() {
        return Thread.currentThread() instanceof SharedThread || Context.isOnEventLoopThread();
    }

    /** Returns the thread for long work that blocks, such as backups. */
    public ScheduledExecutorService backups() {
        return backups;
    }

    @Override
    public void close() {
        // No interrupts: an interrupt would close the state file for all threads.
        backups.shutdown();
        watchdog.shutdown();
        timer.shutdown();
        readers.shutdown();
        workers.shutdown();
        requests.close();
        background.close();
    }

    private static ExecutorService createSharedPool(String name, int count) {
        return Executors.newFixedThreadPool(count, factory(name, SharedThread::new));
    }

    private static ThreadFactory factory(String name) {
        return factory(name, Thread::new);
    }

    private static ThreadFactory factory(String name, BiFunction<Runnable, String, Thread> create) {
        AtomicInteger count = new AtomicInteger();
        return work -> {
            Thread thread = create.apply(work, name + "-" + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    private static final class SharedThread extends Thread implements Futures.NonBlockingThread {

        SharedThread(Runnable work, String name) {
            super(work, name);
        }
    }
}
