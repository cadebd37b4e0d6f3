package dev.attune.server;

import dev.attune.consensus.MemberId;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.ConsensusOptions;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.cluster.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a failover of three nodes for {@link CdsWarmup}, so that a real election need not load its classes from jars.
 */
final class CdsWarmupCluster {
    private static final int SIZE = 3;
    private static final long WAIT_SECONDS = 10;
    private static final ConsensusOptions QUICK =
            new ConsensusOptions(Engine.RAFT, Duration.ofMillis(500), Optional.empty());

    private CdsWarmupCluster() {}

    static void run(Path directory) throws IOException, InterruptedException, ExecutionException, TimeoutException {
        String token = TokenService.generate(new SecureRandom());
        List<AttuneNode> nodes = new ArrayList<>();
        try {
            start(directory, token, nodes);
            for (AttuneNode each : nodes) each.ready().get(WAIT_SECONDS, TimeUnit.SECONDS);
            nodes.sort(Comparator.comparing(each -> each.core().status().isLeader()));
            CdsWarmupSession.run(nodes.get(0).apiPort(), token);
            try (AttuneNode leader = nodes.remove(SIZE - 1)) {
                // Closing the core first prevents a leadership transfer.
                leader.core().close();
            }
            for (AttuneNode each : nodes) CdsWarmup.write(each, token);
        } finally {
            nodes.forEach(AttuneNode::close);
        }
    }

    private static void start(Path directory, String token, List<AttuneNode> started) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) {
            held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            members.add(new Member(
                    new MemberId("train" + i), "127.0.0.1:" + held.get(i).getLocalPort(), ""));
        }
        for (int i = 0; i < SIZE; i++) {
            MemberId id = members.get(i).id();
            NodeOptions options = NodeOptions.single(
                            id, directory.resolve(id.value()), 0, held.get(i).getLocalPort())
                    .withPeers(members)
                    .withConsensus(QUICK)
                    .withAdministratorToken(token);
            held.get(i).close();
            started.add(AttuneNode.start(options, cause -> {}));
        }
    }
}
