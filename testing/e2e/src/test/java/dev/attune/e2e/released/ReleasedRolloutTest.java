package dev.attune.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.consensus.MemberId;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.process.FileTrees;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import dev.attune.ports.Ports;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Continues the work that ecddaee0 left in a data directory. Each step changed another key of one file:
 *
 * <ol>
 *   <li>The source {@code config} was applied with {@code timeout=5} and then 9, which was rolled back.
 *   <li>A policy tuned {@code queue} from 256 to 200.
 *   <li>The canary rule {@code trial} set {@code banner=on} for trial-1 and trial-2.
 *   <li>Rollout 1 brought {@code mode=new} to plain-2 and trial-2, and is still in that stage.
 *   <li>{@code retries=2} was merged into all four versions.
 * </ol>
 */
@Tag("full")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ParameterizedClass(name = "{0}, replays its log: {1}")
@CsvSource({"RAFT, false", "PAXOS, true"})
final class ReleasedRolloutTest {
    private static final String TOKEN = "attune_" + "released-data-".repeat(3) + "A";
    private static final String FILE = "prod/orders/app.properties";
    private static final String APPLY = "apply prod/orders config --source config";
    private static final String TEXT = "# Orders\nbanner=%s\nmode=%s\nqueue=%s\ntimeout=%s\nretries=%s\n";

    private final Engine engine;
    private final boolean replaysLog;
    private final int port = Ports.free();
    private final List<AttuneClient> clients = new ArrayList<>();
    private final Map<String, Config> fleet = new TreeMap<>();

    @TempDir
    private Path directory;

    private AttuneNode node;
    private InProcessCli cli;

    ReleasedRolloutTest(Engine engine, boolean replaysLog) {
        this.engine = engine;
        this.replaysLog = replaysLog;
    }

    /**
     * Instances outlive an upgrade, and a canary that started with the new value would count as crashed. So they first connect to {@code
     * before}, a copy of the same directory after its first release.
     */
    @BeforeEach
    void upgrade() throws Exception {
        FileTrees.unzip(ReleasedRolloutTest.class, "ecddaee0-" + engine + ".zip", directory);
        cli = new InProcessCli(directory, "http://127.0.0.1:" + port, TOKEN);
        node = start("before");
        for (String group : List.of("plain", "trial")) {
            connect(group + "-1", group);
            connect(group + "-2", group);
        }
        node.close();

        if (replaysLog) FileTrees.delete(DataDirectory.state(directory.resolve("data")));
        node = start("data");
        awaitFleet("old", "new", 2);
    }

    private AttuneNode start(String folder) throws Exception {
        NodeOptions options = NodeOptions.single(new MemberId("n1"), directory.resolve(folder), port, 0);
        AttuneNode started = AttuneNode.start(options.withEngine(engine), cause -> {});
        started.ready().get(60, TimeUnit.SECONDS);
        return started;
    }

    @AfterEach
    void stop() {
        clients.forEach(AttuneClient::close);
        node.close();
    }

    @Test
    void furtherWrite_reachesEveryVersion_andStaysWhenTheRolloutCommits() {
        ok("set " + FILE + " retries 3");
        awaitFleet("old", "new", 3);
        assertThat(refused("set " + FILE + " mode other")).containsIgnoringCase("rollout 1");

        commitRollout();
        awaitFleet("new", "new", 3);

        ok("canary release " + FILE + " trial");
        assertThat(ok("get " + FILE)).isEqualTo(TEXT.formatted("on", "new", 200, 5, 3));
    }

    @Test
    void abort_undoesOnlyTheRollout() {
        ok("rollout abort prod 1");

        assertThat(refused("rollout watch prod 1")).contains("rollout 1 stopped");
        awaitFleet("old", "old", 2);
    }

    @Test
    void undoAfterTheCommit_undoesOnlyTheRollout() throws Exception {
        commitRollout();
        awaitFleet("new", "new", 2);

        RestClient.of(cli.endpoints()).withToken(TOKEN).call("POST", "/api/v1/envs/prod/undo?rollout=1", "");

        awaitFleet("old", "old", 2);
    }

    @Test
    void source_overwritesNeitherTheRollbackNorTheTunedValue() throws IOException {
        commitRollout();
        Path source = Files.createDirectory(directory.resolve("config")).resolve("app.properties");

        Files.writeString(source, TEXT.formatted("off", "new", 256, 9, 4));
        assertThat(refused(APPLY)).contains("--undo-rollback");
        assertThat(ok("get " + FILE)).isEqualTo(TEXT.formatted("off", "new", 200, 5, 2));

        Files.writeString(source, TEXT.formatted("off", "new", 256, 5, 4));
        ok(APPLY);
        assertThat(ok("application effective prod/orders")).contains("tuned by policy queue; declared: 256");
        awaitFleet("new", "new", 4);
    }

    private void commitRollout() {
        ok("rollout advance prod 1");
        ok("rollout watch prod 1");
    }

    /** Waits for all values of all instances. The modes are those outside and inside the rollout's first stage. */
    private void awaitFleet(String modeOutside, String modeInside, int retries) {
        fleet.forEach((id, config) -> await(id)
                .untilAsserted(() -> assertThat(List.of("banner", "mode", "queue", "timeout", "retries"))
                        .map(key -> config.getString(key, ""))
                        .containsExactly(
                                id.startsWith("trial") ? "on" : "off",
                                id.endsWith("2") ? modeInside : modeOutside,
                                "200",
                                "5",
                                Integer.toString(retries))));
    }

    private void connect(String id, String group) {
        AttuneClient client = AttuneClient.builder()
                .endpoints(cli.endpoints())
                .token(TOKEN)
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build();
        clients.add(client);
        Config config =
                client.config(new InstanceSpec(id, "prod", "orders", "default", "", "", Map.of("group", group)));
        config.participate(new ConfigParticipant() {
            @Override
            public Optional<String> prepare(ConfigChange change) {
                return Optional.empty();
            }

            @Override
            public void apply(ConfigChange change) {}
        });
        fleet.put(id, config);
    }

    private String ok(String line) {
        return cli.ok("", line.split(" ", -1));
    }

    private String refused(String line) {
        return cli.refused("", line.split(" ", -1));
    }
}
