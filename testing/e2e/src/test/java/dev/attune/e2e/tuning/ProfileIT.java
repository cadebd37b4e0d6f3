package dev.attune.e2e.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.CliProcess;
import dev.attune.harness.node.ServerCluster;
import dev.attune.model.config.InstanceSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server process, three instances of the SDK, and the command that tries values on one of them.  */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("NullAway.Init")
@OnlyInLongRun
final class ProfileIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int INSTANCES = 3;

    private Path directory;
    private ServerCluster cluster;
    private CliProcess attune;
    private final List<AttuneClient> clients = new ArrayList<>();
    private final List<Config> instances = new ArrayList<>();

    @BeforeAll
    void start(@TempDir Path given) throws Exception {
        directory = given;
        cluster = ServerCluster.prepare(1, directory.resolve("cluster")).withArguments("--metric-step-ms", "1000");
        cluster.start();
        attune = cluster.cli();
        attune.runOrFail("put", "prod/orders/application.yaml", "--text", "queue:\n  size: 256\n");
        for (int i = 1; i <= INSTANCES; i++) {
            AttuneClient client = AttuneClient.builder()
                    .endpoints(cluster.endpoints())
                    .token(cluster.token())
                    .snapshotDirectory(null)
                    .signalInterval(Duration.ofMillis(500))
                    .build();
            clients.add(client);
            Config config = client.config(InstanceSpec.of("i" + i, "prod", "orders"));
            instances.add(config);
            config.signals().gauge("heap", () -> 0.2 + 0.001 * config.getInt("queue.size", 0));
        }
        attune.runOrFail(
                "put",
                "prod/orders/queue.policy",
                "--text",
                """
                kind: TuningPolicy
                metadata: {name: queue, app: orders}
                spec:
                  mode: recommend
                  key: queue.size
                  envelope: [256, 556]
                  goal: {metric: 'max(heap, 1s)', below: 0.8, kind: hard, gain: auto, helps: lower}
                  limits: {tick: 1s}
                """);
    }

    @AfterAll
    void end() {
        clients.forEach(AttuneClient::close);
        cluster.close();
    }

    @Test
    @DisplayName("a model is learnt by trying values on one of three, and all have the former value after")
    void valuesAreTriedOnOne_andAModelIsLearnt() throws Exception {
        String output = attune.launcher(
                        "-o",
                        "json",
                        "tune",
                        "profile",
                        "prod/orders/queue",
                        "--cohort",
                        "1",
                        "--levels",
                        "4",
                        "--windows",
                        "3",
                        "--seed",
                        "7")
                .timeout(Duration.ofMinutes(8))
                .runOrFail();
        JsonNode profile = JSON.readTree(output);

        assertThat(profile.path("settings").asInt()).as("%s", profile).isEqualTo(4);
        assertThat(profile.path("gain").asDouble()).isBetween(0.0009, 0.0011);
        assertThat(profile.path("r2").asDouble()).isGreaterThan(0.95);
        for (Config each : instances) assertThat(each.getInt("queue.size", 0)).isEqualTo(256);
        assertThat(attune.runOrFail("get", "prod/orders/application.yaml")).contains("size: 256");
        JsonNode after = JSON.readTree(attune.runOrFail("-o", "json", "tune", "list", "prod"));
        assertThat(after.path("policies").path(0).path("problem").asText()).isEmpty();
    }
}
