package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Encoder;
import dev.attune.server.keyspace.FormatGate;
import dev.attune.services.base.cluster.DataFormat;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.node.upgrade.MigrationRunner;
import dev.attune.services.node.upgrade.StoredLevel;
import dev.attune.store.Command;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class OutdatedMembersTest {
    private static final MemberId SELF = new MemberId("n1");
    private static final MemberId OTHER = new MemberId("n2");
    private static final LogStatus STATUS = new LogStatus(
            SELF, LogStatus.Role.LEADER, Optional.of(SELF), 1, 1, 0, 0, 0, Membership.voters(SELF, OTHER));

    private final StoreKeyspace store = new StoreKeyspace();
    private final Map<MemberId, MemberHealth> health = new HashMap<>();
    private final FormatGate gate = new FormatGate(new KeyspaceClient(store), () -> STATUS);
    private final OutdatedMembers outdated = new OutdatedMembers(gate, () -> health);

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void runningOlderRelease_preventsTheUpgrade_untilItIsStoppedOrUpgraded() {
        storeRecord(DataFormat.LAST_RELEASE - 1);

        respond(0);
        assertThat(outdated.findRefusal()).get().asString().contains("n2", "Stop all nodes");
        respond(DataFormat.LAST_RELEASE);
        assertThat(outdated.findRefusal()).isEmpty();
        respond(DataFormat.CURRENT);
        assertThat(outdated.findRefusal()).isEmpty();
        health.clear();
        assertThat(outdated.findRefusal()).isEmpty();
    }

    @Test
    void olderReleaseThatReturnsAfterTheUpgrade_isNamed_andStopsNoOtherNode() {
        storeRecord(DataFormat.LAST_RELEASE - 1);
        gate.raise();
        respond(0);

        assertThat(outdated.findRefusal()).isEmpty();
        assertThat(outdated.find(0))
                .extracting(each -> each.finding().subject())
                .containsExactly("n2");
    }

    @Test
    void nodeBesideAnOlderRelease_servesOnlyOnceTheFormatShutsThatOut() {
        KeyspaceClient client = new KeyspaceClient(store);
        Function<KeyRange, List<KeyValue>> state = range -> client.range(range, ReadLevel.STALE);
        store.write(new Command.Mutate(null, StoredLevel.put(StoredLevel.MIGRATED)))
                .join();
        storeRecord(DataFormat.LAST_RELEASE);
        assertThat(MigrationRunner.isPending(state)).isFalse();

        storeRecord(DataFormat.LAST_RELEASE - 1);
        assertThat(MigrationRunner.isPending(state)).isTrue();

        gate.raise();
        assertThat(MigrationRunner.isPending(state)).isFalse();
    }

    @Test
    void lastRelease_mayRunBesideThisOne() {
        storeRecord(DataFormat.LAST_RELEASE);
        respond(0);

        assertThat(outdated.findRefusal()).isEmpty();
        assertThat(outdated.find(0)).isEmpty();
    }

    private void storeRecord(int format) {
        Encoder record = new Encoder()
                .byteValue(1)
                .text("127.0.0.1:1")
                .text("")
                .text("")
                .bool(false)
                .varint(format);
        store.write(new Command.Mutate(null, Operation.Put.of(Member.key(OTHER), record.toBytes())))
                .join();
    }

    private void respond(int format) {
        health.put(OTHER, new MemberHealth(0, 0, "", 0, 0, "", 0, MemberHealth.Upkeep.UNKNOWN, format));
    }
}
