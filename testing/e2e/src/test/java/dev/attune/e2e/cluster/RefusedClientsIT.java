package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import dev.attune.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter and a read replica that is drained, loses its encryption key and is removed. The application knows both. */
@Timeout(900)
@OnlyInLongRun
final class RefusedClientsIT {
    private static final String FILE = "prod/orders/application.properties";
    private static final String OTHER_KEY = "other " + Base64.getEncoder().encodeToString(new byte[32]) + "\n";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void nodeThatCannotServe_sendsItsClientsToAnother(String engine, @TempDir Path directory) throws Exception {
        try (ServerCluster cluster =
                ServerCluster.prepare(1, directory, engine).withArguments("--no-client-balancing")) {
            cluster.start();
            String token = cluster.token();
            ServerProcess voter = cluster.leader();
            InProcessCli cli = new InProcessCli(directory, voter.endpoint(), token);
            cli.ok("password={secret}one", "put", FILE);
            assertThat(cli.refused("", "cluster", "drain", "n1")).contains("No other node");

            ServerProcess replica = cluster.join("r1", "--replica", "--no-client-balancing");
            replica.start();
            replica.awaitReady(TIMEOUT);
            Path voterKeys = voter.dataDirectory().resolve("secret-keys");
            Path replicaKeys = replica.dataDirectory().resolve("secret-keys");
            assertThat(replicaKeys).hasSameTextualContentAs(voterKeys);

            try (AttuneClient client = AttuneClient.builder()
                    .endpoints(voter.endpoint(), replica.endpoint())
                    .token(token)
                    .snapshotDirectory(null)
                    .startTimeout(TIMEOUT)
                    .build()) {
                Config config = client.config(InstanceSpec.of("i1", "prod", "orders"));
                moveToReplica(cli, client);
                assertThat(cli.ok("", "audit", "list")).contains("member.drain", "member.undrain");

                String keys = Files.readString(voterKeys);
                Files.writeString(replicaKeys, OTHER_KEY);
                eventually(() -> assertThat(readiness(replica, token)).startsWith("503 r1 lacks the encryption keys"));
                eventually(() -> assertThat(client.connectionStatus()).isEqualTo("connected to n1"));

                // Without a better node, both serve the applications that have no secrets.
                Files.writeString(voterKeys, OTHER_KEY);
                eventually(() -> assertThat(readiness(replica, token)).startsWith("200"));
                assertThat(readiness(voter, token)).startsWith("200");
                Files.writeString(voterKeys, keys);
                Files.writeString(replicaKeys, keys);

                moveToReplica(cli, client);
                eventually(() -> assertThat(readiness(voter, token)).startsWith("200"));
                cli.ok("", "cluster", "remove", "r1");
                eventually(() -> assertThat(client.connectionStatus()).isEqualTo("connected to n1"));
                cli.ok("password={secret}two", "put", FILE);
                eventually(() -> assertThat(config.getString("password", "")).isEqualTo("two"));
                assertThat(readiness(replica, token)).startsWith("503").contains("was removed");
            }
        }
    }

    @Test
    void drainedMemberThatIsRemoved_leavesNoMark(@TempDir Path directory) throws Exception {
        String members = "/api/v1/cluster/members";
        String member = "{\"id\": \"n2\", \"peerAddress\": \"127.0.0.1:" + Ports.free() + "\"}";
        try (ServerCluster cluster = ServerCluster.prepare(1, directory)) {
            cluster.start();
            RestClient api = cluster.rest();
            api.call("POST", members, member);
            eventually(() -> api.call("PUT", members + "/n2/drain", ""));
            assertThat(api.call("GET", members, "")).contains("drained");

            api.call("DELETE", members + "/n2", "");
            api.call("POST", members, member);

            assertThat(api.call("GET", members, "")).contains("n2").doesNotContain("drained");
        }
    }

    private static void moveToReplica(InProcessCli cli, AttuneClient client) {
        eventually(() -> assertThat(cli.ok("", "cluster", "drain", "n1")).contains("has no instances"));
        eventually(() -> assertThat(client.connectionStatus()).isEqualTo("connected to r1"));
        assertThat(cli.refused("", "cluster", "drain", "r1")).contains("No other node");
        cli.ok("", "cluster", "drain", "n1", "--undo");
    }

    private static String readiness(ServerProcess node, String token) throws Exception {
        var response = node.send("GET", "/readyz", token);
        return response.statusCode() + " " + response.body();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}
