package dev.attune.spring.adapter.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PoolResizerTest {
    private final Semaphore gate = new Semaphore(0);

    @AfterEach
    void finishTasks() {
        gate.release(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE, 1_000, 20})
    void maximum_returnsOnceThePoolHasShrunk(int capacity) {
        ThreadPoolExecutor pool = startBusyPool(capacity);
        PoolResizer resizer = new PoolResizer(pool);

        resizer.resize(() -> pool.setCorePoolSize(1));
        assertThat(resizer.maxSize()).isEqualTo(9);
        gate.release(4);

        await().until(() -> pool.getPoolSize() == 1 && pool.getMaximumPoolSize() == 9);
        pool.shutdown();
    }

    @Test
    void queueThatFillsWhileThePoolShrinks_rejectsOnlyAtTheConfiguredMaximum() {
        ThreadPoolExecutor pool = startBusyPool(20);
        RejectedExecutionHandler handler = pool.getRejectedExecutionHandler();
        new PoolResizer(pool).resize(() -> pool.setCorePoolSize(1));

        for (int i = 20; i < 29; i++) pool.execute(gate::acquireUninterruptibly);

        assertThat(pool.getPoolSize()).isEqualTo(9);
        assertThat(pool.getRejectedExecutionHandler()).isSameAs(handler);
        assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        pool.shutdown();
    }

    @Test
    void threadsOfAnEarlierOverflow_surviveAHigherMaximum() {
        ThreadPoolExecutor pool = startBusyPool(14);
        gate.release(2);
        await().until(() -> pool.getQueue().size() == 12);

        new PoolResizer(pool).resize(() -> pool.setMaximumPoolSize(12));

        assertThat(pool.getMaximumPoolSize()).isEqualTo(12);
        pool.shutdown();
    }

    @Test
    void poolWithAFullQueue_keepsItsMaximum_andSaysSo() {
        ThreadPoolExecutor pool = startBusyPool(16);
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
