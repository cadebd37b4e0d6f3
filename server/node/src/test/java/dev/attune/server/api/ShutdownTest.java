package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
final class ShutdownTest {
    private static final String FILE = OrdersOnNode.path("prod", "app.properties");

    @Test
    @SuppressWarnings("try") // Closing the node early is the subject.
    void storedWriteThatWaitsForAnInstance_getsItsResponse(@TempDir Path directory) throws Exception {
        CompletableFuture<Boolean> applying = new CompletableFuture<>();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        try (RunningNode node = RunningNode.start(directory.resolve("data"))) {
            node.call("PUT", FILE, node.administrator(), "v=a\n");
            try (SdkFleet fleet = new SdkFleet(node, directory, "prod", 1)) {
                fleet.config(0).participate(new ConfigParticipant() {
                    @Override
                    public Optional<String> prepare(ConfigChange change) {
                        return Optional.empty();
                    }

                    @Override
                    public void apply(ConfigChange change) {
                        applying.complete(true);
                        done.join();
                    }
                });
                FutureTask<HttpResponse<String>> write =
                        new FutureTask<>(() -> node.call("PUT", FILE, node.administrator(), "v=b\n"));
                Thread.ofVirtual().start(write);
                try {
                    applying.get();
                    node.close();
                } finally {
                    done.complete(true);
                }

                assertThat(write.get().statusCode()).as(write.get().body()).isEqualTo(202);
            }
        }
    }
}
