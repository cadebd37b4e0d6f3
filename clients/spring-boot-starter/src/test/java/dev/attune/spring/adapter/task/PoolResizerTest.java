package dev.attune.spring.adapter.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PoolResizerTest {
    private final Semaphore gate = new Semaphore(0);

    @AfterEach
    void finishTasks() {
        gate.release(100);
    }

    @Test
    void maximum_returnsOnceThePoolHasShrunk() {
        ThreadPoolExecutor pool = startBusyPool(Integer.MAX_VALUE);
        PoolResizer resizer = new PoolResizer(pool);

        resizer.resize(() -> pool.setCorePoolSize(1));
        assertThat(resizer.maxSize()).isEqualTo(9);
        gate.release(4);

        await().until(() -> pool.getPoolSize() == 1 && pool.getMaximumPoolSize() == 9);
        pool.shutdown();
    }

    @Test
    void poolWithABoundedQueue_keepsItsMaximum_andSaysSo() {
        ThreadPoolExecutor pool = startBusyPool(20);
        PoolResizer resizer = new PoolResizer(pool);

        resizer.resize(() -> pool.setCorePoolSize(1));

        assertThat(pool.getMaximumPoolSize()).isEqualTo(9);
        assertThat(resizer.keepsSurplus()).isTrue();
        pool.shutdown();
    }

    private ThreadPoolExecutor startBusyPool(int capacity) {
        var pool = new ThreadPoolExecutor(4, 9, 1, TimeUnit.HOURS, new LinkedBlockingQueue<>(capacity));
        for (int i = 0; i < 20; i++) pool.execute(gate::acquireUninterruptibly);
        return pool;
    }
}
