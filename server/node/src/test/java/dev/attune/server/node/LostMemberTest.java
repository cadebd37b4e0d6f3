package dev.attune.server.node;

import static org.awaitility.Awaitility.await;

import dev.attune.consensus.MemberId;
import dev.attune.ports.Ports;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.cluster.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Members that no leader turns to any more, in clusters of three real nodes. */
@Timeout(240)
@Tag("full")
final class LostMemberTest {
    private static final String TOKEN = TokenService.generate(new SecureRandom());
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int LOST = 2;

    private final List<AttuneNode> nodes = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.forEach(AttuneNode::close);
    }

    private static Member member(int i) {
        return new Member(new MemberId("n" + i), "127.0.0.1:" + Ports.free(), "");
    }

    private AttuneNode start(Member member, Engine engine) throws IOException {
        int port = Member.parse(member.peerAddress()).getPort();
        return AttuneNode.start(
                NodeOptions.single(member.id(), directory.resolve(member.id().value()), 0, port)
                        .withPeers(members)
                        .withAdministratorToken(TOKEN)
                        .withEngine(engine),
                cause -> {});
    }

    private void startThree(Engine engine) throws Exception {
        for (int i = 0; i <= LOST; i++) members.add(member(i));
        for (Member each : members) nodes.add(start(each, engine));
        for (AttuneNode each : nodes) each.ready().get(60, TimeUnit.SECONDS);
        nodes.get(LOST).close();
    }

    @ParameterizedTest
    @MethodSource(TestedEngines.SOURCE)
    void memberThatWasTakenOut_saysSoAndWhatToDo(Engine engine) throws Exception {
        startThree(engine);
        MemberId gone = members.get(LOST).id();
        await().atMost(PATIENCE).ignoreExceptions().until(() -> {
            if (nodes.get(0).core().status().membership().contains(gone))
                nodes.get(0).core().cluster().remove(gone);
            return true;
        });

        nodes.set(LOST, start(members.get(LOST), engine));

        await().atMost(PATIENCE)
                .until(() -> nodes.get(LOST)
                        .core()
                        .notReady()
                        .filter(why -> why.contains("n2 was removed from the cluster")
                                && why.contains("--join")
                                && why.contains("data claim"))
                        .isPresent());
    }

    @ParameterizedTest
    @MethodSource(TestedEngines.SOURCE)
    void memberThatHasMoved_isFoundAgain(Engine engine) throws Exception {
        startThree(engine);

        members.set(LOST, member(LOST));
        nodes.set(LOST, start(members.get(LOST), engine));

        nodes.get(LOST).ready().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
}
