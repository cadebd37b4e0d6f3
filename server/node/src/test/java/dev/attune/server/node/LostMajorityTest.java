package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.consensus.MemberId;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.datadir.FileTree;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.cluster.Member;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three real nodes that lose members. */
@Timeout(240)
@Tag("full")
final class LostMajorityTest {
    private static final String TOKEN = TokenService.generate(new SecureRandom());
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final List<AttuneNode> nodes = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.forEach(AttuneNode::close);
    }

    private AttuneNode start(int index, Engine engine) throws IOException {
        Member member = members.get(index);
        int port = Member.parse(member.peerAddress()).getPort();
        return AttuneNode.start(
                NodeOptions.single(member.id(), directory.resolve("n" + index), 0, port)
                        .withPeers(members)
                        .withAdministratorToken(TOKEN)
                        .withEngine(engine),
                cause -> {});
    }

    private void startThree(Engine engine) throws Exception {
        for (int i = 0; i < 3; i++) members.add(new Member(new MemberId("n" + i), "127.0.0.1:" + Ports.free(), ""));
        for (int i = 0; i < 3; i++) nodes.add(start(i, engine));
        for (AttuneNode each : nodes) each.ready().get(60, TimeUnit.SECONDS);
    }

    private static RestClient connect(AttuneNode node) {
        return RestClient.of("127.0.0.1:" + node.apiPort() + "/api/v1").withToken(TOKEN);
    }

    private HttpResponse<String> call(AttuneNode node, String method, String path, String body) throws Exception {
        return connect(node).send(method, path, body);
    }

    private void put(String value) {
        await().atMost(TIMEOUT)
                .until(() -> call(nodes.get(0), "PUT", "/kv/k", value).statusCode() / 100 == 2);
    }

    private String readFromRestored(Path backup) throws Exception {
        NodeOptions options =
                NodeOptions.single(new MemberId("n1"), directory.resolve(backup.getFileName() + "-restored"), 0, 0);
        Restore.into(options, backup);
        try (AttuneNode node = AttuneNode.start(options, cause -> {})) {
            node.ready().get(60, TimeUnit.SECONDS);
            return call(node, "GET", "/kv/k", "").body();
        }
    }

    @ParameterizedTest
    @MethodSource(TestedEngines.SOURCE)
    void restartedNode_isReadyOnlyWithTheWritesThatItMissed(Engine engine) throws Exception {
        startThree(engine);
        nodes.get(2).close();
        for (int i = 0; i < 40; i++) put("x".repeat(500_000));
        long missed = nodes.get(0).core().revision();

        nodes.set(2, start(2, engine));
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> nodes.get(2).core().notReady().isEmpty());

        assertThat(nodes.get(2).core().revision()).isGreaterThanOrEqualTo(missed);
    }

    @ParameterizedTest
    @MethodSource(TestedEngines.SOURCE)
    @OnlyInLongRun
    void removalThatBreaksTheMajority_isRefused_andTheLastNodeCanBeBackedUp(Engine engine) throws Exception {
        startThree(engine);
        nodes.get(2).close();
        put("before");

        HttpResponse<String> refused = call(nodes.get(0), "DELETE", "/cluster/members/n1", "");
        assertThat(refused.body()).contains("FAILED_PRECONDITION", "n2", "--force");
        assertThat(nodes.get(0).core().status().membership().voters()).hasSize(3);
        put("acknowledged");
        await().atMost(TIMEOUT)
                .until(() -> call(nodes.get(0), "GET", "/kv/k", "").body().contains("acknowledged"));

        nodes.get(1).close();
        await().atMost(TIMEOUT).until(() -> nodes.get(0).core().notReady().isPresent());
        Path stale = directory.resolve("stale");
        var saved = connect(nodes.get(0))
                .send("GET", "/cluster/snapshot?stale=true", new byte[0], HttpResponse.BodyHandlers.ofFile(stale));
        assertThat(saved.headers().firstValueAsLong("Attune-Revision").orElse(0))
                .isPositive();
        assertThat(readFromRestored(stale)).contains("acknowledged");

        // After a power failure, the state file is discarded and only the log has the writes.
        nodes.get(0).close();
        FileTree.delete(DataDirectory.state(directory.resolve("n0")));
        Path offline = directory.resolve("offline");
        assertThat(OfflineBackup.save(directory.resolve("n0"), offline).logProblem())
                .isEmpty();
        assertThat(readFromRestored(offline)).contains("acknowledged");
    }

    @Test
    @OnlyInLongRun
    void forcedRemoval_isCarriedOut() throws Exception {
        startThree(Engine.RAFT);
        nodes.get(2).close();
        put("before");

        call(nodes.get(0), "DELETE", "/cluster/members/n1?force=true", "");

        nodes.set(2, start(2, Engine.RAFT));
        await().atMost(TIMEOUT)
                .until(() -> !nodes.get(2).core().status().membership().contains(new MemberId("n1"))
                        && nodes.get(2).core().status().membership().contains(new MemberId("n2")));
    }

    @Test
    void raftMemberThatLostItsLog_isReadyOnlyWithItsVote() throws Exception {
        startThree(Engine.RAFT);
        nodes.get(2).close();
        put("before");
        FileTree.delete(DataDirectory.log(directory.resolve("n2"), Engine.RAFT).resolve("log"));

        AttuneNode repairing = start(2, Engine.RAFT);
        nodes.set(2, repairing);
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> repairing.core().notReady().isEmpty());

        MemberId id = new MemberId("n2");
        assertThat(repairing.core().status().membership().voters()).contains(id);
        assertThat(nodes.subList(0, 2))
                .anyMatch(each -> each.core().status().membership().voters().contains(id));
    }
}
