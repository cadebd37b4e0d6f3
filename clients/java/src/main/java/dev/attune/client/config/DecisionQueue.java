package dev.attune.client.config;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

/** Runs the decisions on updates in order on the listener thread, unless they are paused. Thread-safe. */
final class DecisionQueue implements Executor {
    private final Executor listeners;
    // Each hands one decision to the listener thread.
    private final List<Runnable> waiting = new ArrayList<>();
    private int holds;
    private volatile boolean stopped;

    DecisionQueue(Executor listeners) {
        this.listeners = listeners;
    }

    /** Pauses the decisions until the result is closed. */
    synchronized Config.Registration hold() {
        holds++;
        AtomicBoolean held = new AtomicBoolean(true);
        return () -> {
            if (held.getAndSet(false)) release();
        };
    }

    private synchronized void release() {
        if (--holds > 0) return;
        waiting.forEach(Runnable::run);
        waiting.clear();
    }

    synchronized boolean isHeld() {
        return holds > 0;
    }

    @Override
    public void execute(Runnable decision) {
        add(decision, UnaryOperator.identity());
    }

    /** Runs a decision that dry runs must not delay. They delay none that is paused, or that is never resumed. */
    void executeUrgently(Runnable decision, DryRunLimiter dryRuns) {
        add(decision, dryRuns::prioritize);
    }

    private synchronized void add(Runnable decision, UnaryOperator<Runnable> prioritize) {
        Runnable unlessStopped = () -> {
            if (!stopped) decision.run();
        };
        Runnable handOver = () -> listeners.execute(prioritize.apply(unlessStopped));
        if (holds > 0) waiting.add(handOver);
        else handOver.run();
    }

    /** Starts no more decisions, and waits for the one in progress. */
    void stop() {
        stopped = true;
        CompletableFuture.runAsync(() -> {}, listeners).join();
    }
}
