package dev.attune.server.membership;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.services.base.cluster.DataFormat;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.storage.log.SyncTimer;
import dev.attune.transport.PeerTransport;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A node that starts with an empty disk, while the others are at revision 100. */
class StallMonitorTest {
    private static final MemberId SELF = new MemberId("n1");
    private static final Membership MEMBERS = Membership.voters(SELF, new MemberId("n2"), new MemberId("n3"));

    private long revision;
    private String problemOfOthers = "";
    private final StallMonitor monitor = new StallMonitor(
            stub(
                    ReplicatedLog.class,
                    () -> new LogStatus(SELF, LogStatus.Role.FOLLOWER, Optional.empty(), 1, 0, 0, 0, 0, MEMBERS)),
            () -> revision,
            new PeerCalls(stub(PeerTransport.class, () -> completedFuture(encodeHealthOfOthers()))),
            new StallMonitor.NodeDisk(Path.of("data"), DiskRoom.endless(), new SyncTimer(nanos -> {})),
            Runnable::run);

    @Test
    void catchingUpWithoutClients_isNoStall() {
        assertThat(runRounds(false)).isEmpty();

        assertThat(monitor.awaitsCatchUp()).isTrue();
        assertThat(monitor.findStall()).isEmpty();
    }

    @Test
    void nodeThatAcceptedClientsDuringAnElection_stepsAsideUntilItHasCaughtUp() {
        problemOfOthers = "no leader";
        assertThat(runRounds(false)).isEmpty();
        assertThat(monitor.awaitsCatchUp()).isFalse();

        problemOfOthers = "";
        assertThat(runRounds(false)).get().asString().contains("behind the other nodes");

        revision = 100;
        assertThat(runRounds(true)).isEmpty();
    }

    /** Returns the reason to refuse clients, once the monitor has settled. */
    private Optional<String> runRounds(boolean caughtUp) {
        for (int i = 0; i < 2 * ReadinessRule.ELECTION_ROUNDS; i++) monitor.runRound(caughtUp);
        return monitor.runRound(caughtUp);
    }

    private byte[] encodeHealthOfOthers() {
        var upkeep = new MemberHealth.Upkeep(0, problemOfOthers, 0, MemberHealth.Backups.NONE);
        return HealthCodec.encode(new MemberHealth(100, 100, "", 0, 0, "", 0, upkeep, DataFormat.CURRENT));
    }

    private static <T> T stub(Class<T> type, Supplier<Object> result) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> result.get()));
    }
}
