package dev.attune.services.base.concurrent;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Runs tasks one at a time and in order, on the threads of a shared pool. */
public final class OrderedExecutor implements Executor {
    // The thread returns to the pool after this many tasks, so that one busy executor does not starve the others.
    private static final int TURN = 64;

    private final Executor workers;
    private final Consumer<RuntimeException> onFailure;
    private final ConcurrentLinkedQueue<Runnable> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private int tasksLeftInTurn;

    /**
     * @param onFailure receives what a task threw, before the next task runs
     */
    public OrderedExecutor(Executor workers, Consumer<RuntimeException> onFailure) {
        this.workers = workers;
        this.onFailure = onFailure;
    }

    @Override
    public void execute(Runnable task) {
        queue.add(task);
        if (waiting.getAndIncrement() == 0) workers.execute(this::turn);
    }

    /** Gives the thread back after the current task. Only that task may call this. */
    public void endTurn() {
        tasksLeftInTurn = 0;
    }

    private void turn() {
        tasksLeftInTurn = TURN;
        while (tasksLeftInTurn-- > 0) {
            Runnable task = queue.poll();
            try {
                if (task != null) run(task);
            } catch (Error e) {
                // The thread ends, so another one continues with the queue.
                if (waiting.decrementAndGet() > 0) workers.execute(this::turn);
                throw e;
            }
            if (waiting.decrementAndGet() == 0) return;
        }
        workers.execute(this::turn);
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            // A failed task must not stop the tasks after it.
            onFailure.accept(e);
        }
    }
}
