package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.MemberId;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.kv.Operation;
import dev.attune.ports.Ports;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.node.upgrade.StoredLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("full")
final class NodeUpgradeTest {
    private static final String TOKEN = TokenService.generate(new SecureRandom());
    private static final String FILE = "/api/v1/envs/prod/apps/orders/files/app.properties";
    private static final String STALE_FILE = FILE + "?consistency=stale";

    private final List<Member> voters = Stream.of("n0", "n1")
            .map(id -> new Member(new MemberId(id), "127.0.0.1:" + Ports.free(), "127.0.0.1:" + Ports.free()))
            .toList();
    private final RestClient rest = RestClient.of(voters.get(0).apiAddress()).withToken(TOKEN);

    @TempDir
    private Path directory;

    @Test
    void nodeWithOldData_servesOnlyOperators_untilAMajorityHasMigratedIt() throws Exception {
        try (AttuneNode first = start(0);
                AttuneNode second = start(1)) {
            second.ready().join();
            first.ready().join();
            rest.call("PUT", FILE, "size=1");
            new KeyspaceClient(first.core().keyspace())
                    .run(new Operation.Txn(List.of(), List.of(StoredLevel.put(1)), List.of()));
            first.core().catchUp();
        }

        try (AttuneNode first = start(0)) {
            assertThat(rest.send("GET", STALE_FILE, "").body()).contains("is being migrated");
            assertThat(rest.send("GET", "/api/v1/cluster", "").statusCode()).isEqualTo(200);

            try (AttuneNode second = start(1)) {
                second.ready().join();
                first.ready().join();
                assertThat(rest.call("GET", STALE_FILE, "")).contains("size=1");
            }
        }

        try (AttuneNode first = start(0)) {
            assertThat(rest.call("GET", STALE_FILE, "")).contains("size=1");
            assertThat(first.ready()).as("without a majority").isNotDone();
        }
    }

    private AttuneNode start(int index) throws IOException {
        Member member = voters.get(index);
        NodeOptions options = NodeOptions.single(
                member.id(),
                directory.resolve(member.id().value()),
                Member.parse(member.apiAddress()).getPort(),
                Member.parse(member.peerAddress()).getPort());
        return AttuneNode.start(options.withAdministratorToken(TOKEN).withPeers(voters), cause -> {});
    }
}
