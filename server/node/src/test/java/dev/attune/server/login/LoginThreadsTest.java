package dev.attune.server.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.http.WorkerPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LoginThreadsTest {
    private static final int RUNNING_AND_WAITING = 68;

    @Test
    void loginsThatHang_occupyNoWorker_andAreLimited() throws InterruptedException {
        LoginThreads threads = new LoginThreads();
        CompletableFuture<String> directory = new CompletableFuture<>();
        List<CompletableFuture<String>> logins = new ArrayList<>();
        Semaphore started = new Semaphore(0);
        try (WorkerPool workers = new WorkerPool("test", 1)) {
            for (int i = 0; i < RUNNING_AND_WAITING; i++)
                logins.add(CompletableFuture.supplyAsync(
                        () -> {
                            started.release();
                            return threads.call(directory::join);
                        },
                        workers));
            assertThat(started.tryAcquire(RUNNING_AND_WAITING, 30, TimeUnit.SECONDS))
                    .isTrue();

            assertThat(CompletableFuture.supplyAsync(() -> "served", workers)).succeedsWithin(Duration.ofSeconds(30));
            assertThatThrownBy(() -> threads.call(() -> "late")).hasMessageContaining("Too many logins");
        } finally {
            directory.complete("ann");
        }
        assertThat(logins).extracting(CompletableFuture::join).containsOnly("ann");
    }
}
