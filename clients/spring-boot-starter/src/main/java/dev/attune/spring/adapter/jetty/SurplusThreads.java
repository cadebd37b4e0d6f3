package dev.attune.spring.adapter.jetty;

import dev.attune.spring.adapter.support.LibraryCalls;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * Makes Jetty follow a lower maximum. Its threads take queued jobs without looking at the maximum, and end only when they are idle. So each
 * surplus thread gets a job that blocks, until Jetty has ended another thread or the maximum has risen. Thread-safe.
 */
final class SurplusThreads {
    private static final long POLL_MILLIS = 100;

    private final QueuedThreadPool pool;
    private final Deque<Blocker> blockers = new ArrayDeque<>();
    private final AtomicInteger blocked = new AtomicInteger();
    private boolean polling;

    SurplusThreads(QueuedThreadPool pool) {
        this.pool = pool;
    }

    private final class Blocker implements Runnable {
        final CountDownLatch released = new CountDownLatch(1);

        @Override
        public void run() {
            blocked.incrementAndGet();
            try {
                released.await();
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            } finally {
                blocked.decrementAndGet();
            }
        }
    }

    /** Returns the number of busy threads, without the blocked ones. */
    int countWorking() {
        return Math.max(0, pool.getBusyThreads() - blocked.get());
    }

    /** Changes the pool's maximum. */
    synchronized void setMax(int max) {
        pool.setMaxThreads(max);
        adjust();
    }

    /** Returns whether the full queue has refused the job for a surplus thread. It is offered again. */
    synchronized boolean keepsSurplus() {
        return blockers.size() < countSurplus();
    }

    private int countSurplus() {
        return pool.isRunning() ? Math.max(0, pool.getThreads() - pool.getMaxThreads()) : 0;
    }

    private void adjust() {
        int surplus = countSurplus();
        while (blockers.size() > surplus) blockers.removeLast().released.countDown();
        if (blockers.size() < surplus) block(surplus - blockers.size());
        if (surplus == 0 || polling) return;
        polling = true;
        CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS).execute(this::poll);
    }

    private synchronized void poll() {
        polling = false;
        adjust();
    }

    private void block(int count) {
        int added = 0;
        while (added < count && submit(new Blocker())) added++;
        if (added > 0) moveBlockersToFront();
    }

    private boolean submit(Blocker blocker) {
        try {
            pool.execute(blocker);
        } catch (RejectedExecutionException full) {
            return false;
        }
        return blockers.add(blocker);
    }

    /** Behind a backlog, the jobs would take effect only when it is gone. Jetty has counted each job, so all must return to the queue. */
    @SuppressWarnings("unchecked")
    private void moveBlockersToFront() {
        if (!(LibraryCalls.readField(pool, "_jobs") instanceof Queue<?> jobs)) return;
        Queue<Object> queue = (Queue<Object>) jobs;
        List<Object> taken = new ArrayList<>();
        for (int i = queue.size(); i > 0; i--) {
            Object job = queue.poll();
            if (job != null) taken.add(job);
        }
        taken.sort(Comparator.comparing(job -> !(job instanceof Blocker)));
        for (Object job : taken)
            // New jobs may have filled a bounded queue meanwhile.
            while (!queue.offer(job) && pool.isRunning()) LockSupport.parkNanos(100_000);
    }
}
