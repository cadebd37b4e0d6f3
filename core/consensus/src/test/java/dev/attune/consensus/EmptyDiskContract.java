package dev.attune.consensus;

import static dev.attune.consensus.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What every engine does with a member whose disk is empty and that nobody told whether it is new. */
@Tag("full")
public abstract class EmptyDiskContract {
    protected static final MemberId A = new MemberId("a");
    protected static final MemberId B = new MemberId("b");
    protected static final MemberId C = new MemberId("c");
    private static final List<MemberId> ALL = List.of(A, B, C);
    private static final Membership THREE = Membership.voters(A, B, C);

    @TempDir
    private Path directory;

    protected LogCluster cluster;

    /** A cluster without members whose files lie below {@code root}. */
    protected abstract LogCluster newCluster(Path root) throws Exception;

    @BeforeEach
    void open() throws Exception {
        cluster = newCluster(directory);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    @DisplayName("G5: a member that lost its disk does not vote away what it had acknowledged")
    void emptiedMemberWithoutWhoHasTheEntry_electsNobodyUntilThatOneIsBack() throws Exception {
        for (MemberId id : ALL) cluster.start(id, THREE);
        MemberId leader = awaitLeader(ALL);
        await(
                "all take part",
                () -> ALL.stream()
                        .allMatch(id -> cluster.log(id).status().leader().isPresent()));
        write(leader, "before");
        MemberId lagging = others(leader).get(0);
        MemberId emptied = others(leader).get(1);
        cluster.stop(lagging);
        write(leader, "acknowledged by two");
        cluster.stop(emptied);
        cluster.empty(emptied);
        cluster.stop(leader);

        cluster.start(lagging, THREE);
        cluster.start(emptied, THREE);

        await("it knows that it forgot", () -> role(emptied) == LogStatus.Role.REPAIRING);
        assertThat(cluster.log(lagging).status().isLeader()).isFalse();
        cluster.start(leader, THREE);
        await("it votes again", () -> votes(emptied));
        write(awaitLeader(ALL), "after");
        for (MemberId id : ALL)
            await(
                    "journal of " + id,
                    () -> cluster.machine(id).journal().equals(List.of("before", "acknowledged by two", "after")));
    }

    @Test
    @DisplayName("G11: a member that comes for the first time, after the others began, votes at once")
    void lateMember_votes() throws Exception {
        cluster.start(A, THREE);
        cluster.start(B, THREE);
        MemberId leader = awaitLeader(List.of(A, B));
        write(leader, "without c");

        cluster.start(C, THREE);

        await(
                "it follows",
                () -> role(C) == LogStatus.Role.FOLLOWER
                        && cluster.machine(C).journal().contains("without c"));
        assertThat(cluster.log(leader).status().membership()).isEqualTo(THREE);
        cluster.stop(leader.equals(A) ? B : A);
        write(leader, "with its vote");
    }

    protected final MemberId awaitLeader(List<MemberId> among) {
        MemberId[] found = new MemberId[1];
        await("one of " + among + " leads", () -> {
            for (MemberId id : among)
                if (cluster.log(id).status().isLeader() && cluster.machine(id).leading()) found[0] = id;
            return found[0] != null;
        });
        return found[0];
    }

    protected final void write(MemberId leader, String command) throws Exception {
        cluster.log(leader).propose(command.getBytes(StandardCharsets.UTF_8)).get(30, TimeUnit.SECONDS);
    }

    protected final LogStatus.Role role(MemberId id) {
        return cluster.log(id).status().role();
    }

    private boolean votes(MemberId id) {
        LogStatus.Role role = role(id);
        return (role == LogStatus.Role.FOLLOWER || role == LogStatus.Role.LEADER)
                && cluster.log(id).status().membership().voters().contains(id);
    }

    private static List<MemberId> others(MemberId id) {
        return ALL.stream().filter(other -> !other.equals(id)).toList();
    }
}
