package dev.attune.client.config;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs the decisions on updates in order on the listener thread, unless they are paused. Thread-safe. */
final class DecisionQueue implements Executor {
    private final Executor listeners;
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
        waiting.forEach(listeners::execute);
        waiting.clear();
    }

    synchronized boolean isHeld() {
        return holds > 0;
    }

    @Override
    public synchronized void execute(Runnable decision) {
        Runnable unlessStopped = () -> {
            if (!stopped) decision.run();
        };
        if (holds > 0) waiting.add(unlessStopped);
        else listeners.execute(unlessStopped);
    }

    /** Starts no more decisions, and waits for the one in progress. */
    void stop() {
        stopped = true;
        CompletableFuture.runAsync(() -> {}, listeners).join();
    }
}
