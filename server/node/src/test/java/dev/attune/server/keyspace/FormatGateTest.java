package dev.attune.server.keyspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Encoder;
import dev.attune.services.base.cluster.DataFormat;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.store.Command;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FormatGateTest {
    private static final MemberId SELF = new MemberId("n0");
    private static final MemberId OTHER = new MemberId("n1");
    private static final Bytes LAST_RELEASES_RECORD = new Encoder()
            .byteValue(1)
            .text("127.0.0.1:1")
            .text("")
            .text("")
            .bool(false)
            .varint(DataFormat.LAST_RELEASE)
            .toBytes();

    private static void announce(StoreKeyspace store, MemberId id, Bytes value) {
        store.write(new Command.Mutate(null, Operation.Put.of(Member.key(id), value)))
                .join();
    }

    @Test
    void newDataAndFormat_waitUntilEveryMemberIsUpgraded() {
        try (StoreKeyspace store = new StoreKeyspace()) {
            LogStatus status = new LogStatus(
                    SELF, LogStatus.Role.LEADER, Optional.of(SELF), 1, 1, 0, 0, 0, Membership.voters(SELF, OTHER));

            FormatGate gate = new FormatGate(new KeyspaceClient(store), () -> status);
            announce(store, new MemberId("removed"), LAST_RELEASES_RECORD);

            announce(store, OTHER, LAST_RELEASES_RECORD);
            assertThatThrownBy(() -> gate.require("This")).hasMessageContaining("earlier release: n1.");
            assertThat(gate.readFormat()).isEqualTo(DataFormat.LAST_RELEASE);

            announce(store, OTHER, new Member(OTHER, "127.0.0.1:1", "").value());
            gate.require("This");
            assertThat(gate.readFormat()).isEqualTo(DataFormat.CURRENT);
        }
    }
}
