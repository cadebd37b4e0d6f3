package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.model.AttuneException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class WorkerPoolTest {
    private final WorkerPool pool = new WorkerPool("test", 2);
    private final CompletableFuture<Boolean> end = new CompletableFuture<>();

    @AfterEach
    void endTasks() {
        end.complete(true);
        pool.close();
    }

    @Test
    void tasksBeyondTheLimit_wait_andAreRefusedOnceTooManyDo() throws Exception {
        CountDownLatch working = new CountDownLatch(2);
        for (int i = 0; i < 2; i++) pool.execute(() -> work(working));
        assertThat(working.await(30, TimeUnit.SECONDS)).isTrue();

        CountDownLatch queued = new CountDownLatch(4_096);
        for (int i = 0; i < 4_096; i++) {
            pool.requireRoom();
            pool.execute(queued::countDown);
        }

        assertThatThrownBy(pool::requireRoom).isInstanceOf(AttuneException.class);
        assertThat(pool.countWorking()).isEqualTo(2);
        assertThat(queued.getCount()).isEqualTo(4_096);
        end.complete(true);
        assertThat(queued.await(30, TimeUnit.SECONDS)).isTrue();
        pool.requireRoom();
    }

    @Test
    void parkedTasks_holdNoPlace_evenIfTheyParkTwice() throws Exception {
        CountDownLatch parked = new CountDownLatch(200);
        for (int i = 0; i < 200; i++) pool.execute(() -> WorkerPool.park(() -> WorkerPool.park(() -> work(parked))));

        assertThat(parked.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(pool.countWorking()).isZero();
        assertThat(pool.countQueued()).isZero();
    }

    @Test
    void failedTasks_giveTheirPlacesBack() throws Exception {
        for (int i = 0; i < 3; i++)
            pool.execute(() -> WorkerPool.park(() -> {
                throw new IllegalStateException("expected by the test");
            }));
        CountDownLatch working = new CountDownLatch(2);
        for (int i = 0; i < 2; i++) pool.execute(() -> work(working));

        assertThat(working.await(30, TimeUnit.SECONDS)).isTrue();
    }

    private boolean work(CountDownLatch started) {
        started.countDown();
        return end.join();
    }
}
