package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.api.health.Finding;
import dev.attune.consensus.MemberId;
import dev.attune.model.kv.Operation;
import dev.attune.ports.Ports;
import dev.attune.server.api.ClusterJson;
import dev.attune.server.membership.Diagnosis;
import dev.attune.server.options.ConsensusOptions;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.cluster.ClusterOperations;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.Placement;
import dev.attune.services.base.keyspace.KeyspaceClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the doctor says about a read replica that has caught up, before and after it has stored its placement. */
@Tag("full")
@Timeout(300)
final class JoiningReplicaTest {
    @Test
    void replicaWithoutStoredPlacement_isNotProposedAsAVoter(@TempDir Path directory) throws Exception {
        int voterPort = Ports.free();
        int replicaPort = Ports.free();
        Member voter = new Member(new MemberId("n1"), "127.0.0.1:" + voterPort, "");
        Member joining = new Member(new MemberId("r1"), "127.0.0.1:" + replicaPort, "127.0.0.1:" + Ports.free());
        NodeOptions first = NodeOptions.single(voter.id(), directory.resolve("n1"), 0, voterPort)
                .withEngine(Engine.RAFT);
        try (AttuneNode leader = AttuneNode.start(first, cause -> {})) {
            leader.ready().join();
            ClusterOperations cluster = leader.core().cluster();
            cluster.addLearner(joining);
            NodeOptions second = NodeOptions.single(joining.id(), directory.resolve("r1"), 0, replicaPort)
                    .withConsensus(new ConsensusOptions(
                            Engine.RAFT,
                            Duration.ofSeconds(1),
                            Optional.empty(),
                            new TreeSet<>(),
                            new Placement("", true)))
                    .joining(new NodeOptions.Joining(cluster.status().networkId(), List.of(voter), false));
            try (AttuneNode replica = AttuneNode.start(second, cause -> {})) {
                replica.ready().join();
                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThat(diagnose(cluster)).isEmpty());

                // The record as the request to join has written it.
                Operation put = Operation.Put.of(Member.key(joining.id()), joining.value());
                new KeyspaceClient(leader.core().keyspace()).run(new Operation.Txn(List.of(), List.of(put), List.of()));

                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThat(diagnose(cluster)).containsExactly("member-not-ready"));
            }
        }
    }

    private static List<String> diagnose(ClusterOperations cluster) {
        var members = ClusterJson.toMembers(cluster.status(), cluster.health()).members();
        return Diagnosis.of(members, List.of(), Instant.now()).stream()
                .filter(each -> "r1".equals(each.subject()))
                .map(Finding::code)
                .filter(code -> code.equals("learner") || code.startsWith("member-"))
                .toList();
    }
}
