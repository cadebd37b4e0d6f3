package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.model.config.InstanceSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applications that left a node while it was down are spread again on request. */
@OnlyInLongRun
final class RebalanceIT {
    private static final int INSTANCES = 21;
    private static final String FILE = "/api/v1/envs/prod/apps/orders/files/application.properties";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<AttuneClient> clients = new ArrayList<>();

    @AfterEach
    void closeClients() {
        clients.forEach(AttuneClient::close);
    }

    @Test
    void instancesOnTwoOfThreeNodes_areSpreadAndStillGetReleases(@TempDir Path directory) throws Exception {
        try (ServerCluster cluster = ServerCluster.prepare(3, directory).withArguments("--no-client-balancing")) {
            cluster.start();
            release(cluster, "v=1");
            ServerProcess restarted = cluster.follower();
            restarted.kill();
            List<Config> configs = new ArrayList<>();
            for (int i = 0; i < INSTANCES; i++) {
                clients.add(AttuneClient.builder()
                        .endpoints(cluster.endpoints().toArray(String[]::new))
                        .token(cluster.token())
                        .snapshotDirectory(null)
                        .startTimeout(TIMEOUT)
                        .build());
                configs.add(clients.get(i).config(InstanceSpec.of("i" + i, "prod", "orders")));
            }
            restarted.start();
            cluster.awaitReady();

            cluster.cli().runOrFail("cluster", "rebalance");

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.rest()
                                    .json("GET", "/api/v1/cluster/members", "")
                                    .findValues("instances"))
                            .hasSize(3)
                            .allSatisfy(count -> assertThat(count.asInt()).isBetween(5, 8)));
            release(cluster, "v=2");
            await().atMost(TIMEOUT)
                    .until(() -> configs.stream()
                            .allMatch(each -> each.getString("v", "").equals("2")));
        }
    }

    private static void release(ServerCluster cluster, String content) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() ->
                        cluster.rest().withHeader("Content-Type", "text/plain").json("PUT", FILE, content));
    }
}
