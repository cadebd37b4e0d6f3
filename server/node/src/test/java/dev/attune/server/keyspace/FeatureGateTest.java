package dev.attune.server.keyspace;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Encoder;
import dev.attune.services.cluster.Member;
import dev.attune.services.keyspace.ClusterFeature;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreKeyspace;
import dev.attune.store.Command;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FeatureGateTest {
    private static final MemberId SELF = new MemberId("n0");
    private static final MemberId OTHER = new MemberId("n1");
    // As 0c429f6 and 26f2b12 write it.
    private static final Bytes OLD_RECORD =
            new Encoder().byteValue(1).text("127.0.0.1:1").text("").toBytes();

    private static void announce(StoreKeyspace store, MemberId id, Bytes value) {
        store.write(new Command.Mutate(null, Operation.Put.of(Member.key(id), value)))
                .join();
    }

    @Test
    void feature_isRefusedUntilEveryMemberAnnouncesIt() {
        try (StoreKeyspace store = new StoreKeyspace()) {
            LogStatus status = new LogStatus(
                    SELF, LogStatus.Role.LEADER, Optional.of(SELF), 1, 1, 0, 0, 0, Membership.voters(SELF, OTHER));
            FeatureGate gate = new FeatureGate(new KeyspaceClient(store), () -> status);
            announce(store, new MemberId("removed"), OLD_RECORD);
            announce(store, OTHER, OLD_RECORD);
            assertThatThrownBy(gate.require(ClusterFeature.FOLDERS)::join).hasMessageContaining("earlier version: n1.");

            announce(store, OTHER, new Member(OTHER, "127.0.0.1:1", "").value());
            gate.require(ClusterFeature.FOLDERS).join();
        }
    }
}
