package dev.attune.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.store.InMemoryRevisionStore;
import dev.attune.store.Store;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class StateHostTest {
    @Test
    void smallRead_doesNotQueueBehindAWriterThatWaitsForALongRead() throws Exception {
        try (StateHost host = new StateHost(Store.open(new InMemoryRevisionStore()));
                NodeThreads threads = new NodeThreads("n1")) {
            Thread writer = new Thread(() -> host.apply(List.of()));

            long revision = host.inspect(longRead -> {
                writer.start();
                await().until(() -> writer.getState() == Thread.State.WAITING);
                return CompletableFuture.supplyAsync(() -> host.inspect(Store::revision), threads.readers())
                        .orTimeout(30, TimeUnit.SECONDS)
                        .join();
            });

            writer.join();
            assertThat(revision).isEqualTo(host.revision());
        }
    }
}
