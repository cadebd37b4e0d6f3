package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.process.FileTrees;
import dev.attune.model.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@OnlyInLongRun
class EmptyDiskIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private ServerCluster cluster = ServerCluster.prepare(1, Path.of("unused"));

    @AfterEach
    void end() {
        cluster.close();
    }

    @Test
    @DisplayName("G5: a node that comes back under its name with nothing on its disk costs no acknowledged write")
    void an_emptied_node_does_not_vote_a_write_away() throws Exception {
        cluster = ServerCluster.prepare(3, directory);
        cluster.start();
        String token = cluster.token();
        ServerProcess leader = cluster.leader();
        List<ServerProcess> others =
                cluster.servers().stream().filter(each -> each != leader).toList();
        ServerProcess lagging = others.get(0);
        ServerProcess emptied = others.get(1);

        lagging.kill();
        try (AttuneClient client = client(leader.endpoint(), token)) {
            var unused = client.kv()
                    .put(Bytes.utf8("key"), Bytes.utf8("acknowledged"))
                    .get(60, TimeUnit.SECONDS);
        }
        emptied.kill();
        FileTrees.delete(emptied.dataDirectory());
        leader.kill();
        lagging.start();
        emptied.start();
        awaitDecision(emptied, lagging, token);
        leader.start();
        cluster.awaitReady();

        for (ServerProcess server : cluster.servers())
            try (AttuneClient client = client(server.endpoint(), token)) {
                assertThat(client.kv().get(Bytes.utf8("key")).get(60, TimeUnit.SECONDS))
                        .as("the write, read at %s", server.id())
                        .isPresent();
            }
    }

    /** Until the emptied node knows that it had a vote, or the two have gone on without who has the write. */
    private static void awaitDecision(ServerProcess emptied, ServerProcess lagging, String token) throws Exception {
        await().atMost(Duration.ofMinutes(2))
                .until(() -> Files.readString(emptied.log()).contains("event=empty-disk")
                        || String.valueOf(lagging.get("/api/v1/cluster", token))
                                .replace(" ", "")
                                .contains("\"leader\":\"n"));
    }

    private static AttuneClient client(String endpoint, String token) {
        return AttuneClient.builder()
                .endpoints(List.of(endpoint))
                .token(token)
                .connectTimeout(Duration.ofSeconds(30))
                .snapshotDirectory(null)
                .build();
    }
}
