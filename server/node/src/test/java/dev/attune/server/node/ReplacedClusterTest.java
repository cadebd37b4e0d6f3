package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.consensus.MemberId;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import dev.attune.ports.Ports;
import dev.attune.server.options.ConsensusOptions;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.cluster.ClusterOperations;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.Placement;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A read replica that keeps its data while its three voters are restored from a backup, at the same addresses. */
@Timeout(300)
@Tag("full")
@OnlyInLongRun
final class ReplacedClusterTest {
    private static final String TOKEN = TokenService.generate(new SecureRandom());
    private static final String FILE = "/api/v1/envs/prod/apps/orders/files/app.properties";
    private static final String STALE_FILE = FILE + "?consistency=stale";

    private final List<Member> voters =
            Stream.of("n0", "n1", "n2").map(ReplacedClusterTest::createMember).toList();
    private final Member replica = createMember("r1");
    private final List<AttuneNode> runningVoters = new ArrayList<>();
    private final List<AttuneNode> runningReplicas = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stopAll() {
        stop(runningVoters);
        stop(runningReplicas);
    }

    @ParameterizedTest
    @MethodSource(TestedEngines.SOURCE)
    void replica_servesWhileCutOff_butNotOnceItsVotersAreReplaced(Engine engine) throws Exception {
        Path backup = directory.resolve("backup");
        startVoters(engine, "old");
        ClusterOperations cluster = runningVoters.get(0).core().cluster();
        eventually(() -> cluster.addLearner(replica));
        NodeOptions replicaOptions = describeReplica(engine)
                .joining(new NodeOptions.Joining(cluster.status().networkId(), voters, false));
        runningReplicas.add(AttuneNode.start(replicaOptions, cause -> {}));
        runningReplicas.get(0).ready().join();
        put("price=saved");
        try (OutputStream out = Files.newOutputStream(backup)) {
            cluster.writeBackup(out);
        }
        put("price=discarded");
        stop(runningVoters);

        try (AttuneClient client = connectClient()) {
            Config config = client.config(InstanceSpec.of("i1", "prod", "orders"));
            assertThat(config.get("price")).contains("discarded");
            checkStrayNodeStopsNothing(engine);

            for (Member each : voters) Restore.into(describeVoter(each, engine, "new"), backup);
            startVoters(engine, "new");
            eventually(this::checkRefuses);
            awaitFinding(voters.get(1));
            connect(voters.get(1)).call("POST", "/api/v1/cluster/accept-restore", "");
            eventually(() -> assertThat(config.get("price")).contains("saved"));
        }

        // It remembers, even if it restarts during an outage of the new cluster.
        stop(runningVoters);
        stop(runningReplicas);
        runningReplicas.add(AttuneNode.start(replicaOptions, cause -> {}));
        checkRefuses();

        // The restore is abandoned.
        startVoters(engine, "old");
        eventually(this::checkServes);
    }

    private void checkStrayNodeStopsNothing(Engine engine) throws Exception {
        Member address = voters.get(0);
        runningVoters.add(AttuneNode.start(describe(address, "stray").withEngine(engine), cause -> {}));
        awaitFinding(address);
        eventually(() -> assertThat(connect(replica).call("GET", "/readyz", "")).contains("cut off"));
        await().during(Duration.ofSeconds(1)).atMost(Duration.ofMinutes(1)).untilAsserted(this::checkServes);
        stop(runningVoters);
    }

    private void checkServes() throws Exception {
        assertThat(connect(replica).call("GET", "/readyz", "")).startsWith("ready");
        assertThat(connect(replica).call("GET", STALE_FILE, "")).contains("discarded");
    }

    private void checkRefuses() throws Exception {
        for (String path : List.of("/readyz", STALE_FILE)) {
            var response = connect(replica).send("GET", path, "");
            assertThat(response.body()).contains("another cluster has replaced");
            assertThat(response.statusCode()).isEqualTo(503);
        }
    }

    private static void awaitFinding(Member node) {
        eventually(() -> assertThat(connect(node).call("GET", "/api/v1/problems", ""))
                .contains("foreign-node", "r1 tries to connect"));
    }

    private void put(String text) {
        eventually(() -> connect(voters.get(0)).call("PUT", FILE, text));
        eventually(
                () -> assertThat(connect(replica).call("GET", STALE_FILE, "")).contains(text));
    }

    private void startVoters(Engine engine, String folder) throws IOException {
        for (Member each : voters)
            runningVoters.add(AttuneNode.start(describeVoter(each, engine, folder), cause -> {}));
        runningVoters.forEach(each -> each.ready().join());
    }

    private static void stop(List<AttuneNode> nodes) {
        nodes.forEach(AttuneNode::close);
        nodes.clear();
    }

    private NodeOptions describeVoter(Member voter, Engine engine, String folder) {
        return describe(voter, folder).withPeers(voters).withEngine(engine);
    }

    private NodeOptions describeReplica(Engine engine) {
        return describe(replica, "old")
                .withConsensus(new ConsensusOptions(
                        engine, Duration.ofSeconds(1), Optional.empty(), new TreeSet<>(), new Placement("", true)));
    }

    private NodeOptions describe(Member member, String folder) {
        return NodeOptions.single(
                        member.id(),
                        directory.resolve(folder + "-" + member.id()),
                        Member.parse(member.apiAddress()).getPort(),
                        Member.parse(member.peerAddress()).getPort())
                .withAdministratorToken(TOKEN);
    }

    private static Member createMember(String id) {
        return new Member(new MemberId(id), "127.0.0.1:" + Ports.free(), "127.0.0.1:" + Ports.free());
    }

    private static RestClient connect(Member node) {
        return RestClient.of(node.apiAddress()).withToken(TOKEN);
    }

    private AttuneClient connectClient() {
        return AttuneClient.builder()
                .endpoints(replica.apiAddress(), voters.get(1).apiAddress())
                .token(TOKEN)
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(assertion);
    }
}
