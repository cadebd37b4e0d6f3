package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.ErrorCode;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ServerFrame;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Which member a session takes, by a clock and members of the test's own. */
final class SessionStartTest {
    private static final List<URI> ENDPOINTS =
            List.of(URI.create("ws://a:1/s"), URI.create("ws://b:1/s"), URI.create("ws://c:1/s"));
    private static final long TICK = 20_000_000;

    private final Members members = new Members();
    private long now = 1;

    private Session session(long seed) {
        return new Session(SessionOptions.of(ENDPOINTS), members, () -> now, new Random(seed));
    }

    private void run(Session session, int millis) {
        for (long end = now + millis * 1_000_000L; now < end; now += TICK) session.tick();
    }

    @Test
    @DisplayName("S3: two frozen members of three do not keep a program from the third")
    void frozenMembers_nextIsAskedAtOnce() {
        for (int seed = 0; seed < 20; seed++) {
            members.frozen.clear();
            members.frozen.addAll(List.of(ENDPOINTS.get(0), ENDPOINTS.get(2)));
            Session session = session(seed);
            run(session, 340);
            members.greet();

            assertThat(session.isConnected()).as("seed %d", seed).isTrue();
            assertThat(session.trouble()).isEqualTo("connected to b");
            session.close();
        }
    }

    @Test
    void cluster_isUnreachable_onlyWhileEveryNodeHasFailed() {
        members.dead.add(ENDPOINTS.get(0));
        members.overloaded.add(ENDPOINTS.get(1));
        Session session = session(1);
        run(session, 10_000);
        assertThat(session.isUnreachable()).as("one attempt is in progress").isFalse();

        members.open.get(0).receiver().closed("killed");
        run(session, 10_000);
        assertThat(session.isUnreachable()).isTrue();

        members.greet();
        members.open.get(0).receiver().closed("killed");
        assertThat(session.isUnreachable())
                .as("failures before the last connection")
                .isFalse();
    }

    @Test
    void severalAnswer_oneIsKept() {
        Session session = session(1);
        run(session, 400);
        assertThat(members.open).hasSize(3);

        members.greet();

        assertThat(members.open).hasSize(1);
        assertThat(session.isConnected()).isTrue();
        int before = members.asked.size();
        run(session, 1_000);
        assertThat(members.asked).hasSize(before);
    }

    @Test
    void oneEndpoint_isAskedOnceAtATime() {
        members.frozen.add(ENDPOINTS.get(0));
        Session session = new Session(SessionOptions.of(ENDPOINTS.subList(0, 1)), members, () -> now, new Random(1));
        run(session, 5_000);
        session.hurry();
        run(session, 500);

        assertThat(members.asked).hasSize(1);
    }

    @Test
    @DisplayName("S6: after failures the next attempts are spread")
    void deadMembers_areAskedWithGrowingPauses() {
        members.dead.addAll(ENDPOINTS);
        Session session = session(3);
        run(session, 10_000);

        assertThat(members.asked).hasSizeBetween(6, 30);
        assertThat(session.trouble()).contains("refused");
    }

    @Test
    @DisplayName("S6: those who lose one member go to all the others, and none back to it first")
    void memberIsLost_itsProgramsSpreadOverTheOthers() {
        Set<List<URI>> moves = new HashSet<>();
        Random seeds = new Random(1);
        for (int program = 0; program < 100; program++) {
            members.asked.clear();
            Session session = session(seeds.nextLong());
            session.tick();
            members.greet();

            members.open.get(0).receiver().closed("killed");
            run(session, 100);

            moves.add(List.copyOf(members.asked));
            session.close();
        }

        assertThat(moves)
                .hasSize(6)
                .allSatisfy(move -> assertThat(move).hasSize(2).doesNotHaveDuplicates());
    }

    @Test
    void memberIsLost_nextTickIsDueWhenTheRestEnds() {
        Session session = session(1);
        session.tick();
        members.greet();
        assertThat(session.dialInNanos()).isEqualTo(Long.MAX_VALUE);

        members.open.get(0).receiver().closed("killed");
        assertThat(session.dialInNanos()).isZero();
        session.tick();
        now += session.dialInNanos() - 1;
        session.tick();
        assertThat(members.asked).hasSize(1);
        now++;
        session.tick();

        assertThat(members.asked).hasSize(2);
    }

    @Test
    void connectedMemberFreezes_whoIsInAHurryGetsAnother() {
        Session session = session(1);
        session.tick();
        members.greet();
        URI first = members.open.get(0).endpoint();
        members.frozen.add(first);

        run(session, 400);
        assertThat(members.open).hasSize(1);
        session.hurry();
        run(session, 400);
        members.greet();

        assertThat(session.isConnected()).isTrue();
        assertThat(members.open).hasSize(1);
        assertThat(members.open.get(0).endpoint()).isNotEqualTo(first);
    }

    @Test
    void reconnectionToABusyNode_dialsNoFurtherNodeForSeconds() {
        Session session = session(1);
        session.tick();
        members.greet();

        members.open.get(0).receiver().closed("killed");
        run(session, 2_500);
        assertThat(members.open).hasSize(1);
        run(session, 1_000);

        assertThat(members.open).hasSize(2);
    }

    @Test
    void refusedStream_triesEachNodeBeforeItFails() {
        Session session = session(1);
        List<ServerFrame.Cancelled> failures = new ArrayList<>();
        Stream stream = new Stream() {
            @Override
            protected ClientFrame open(long streamId) {
                return new ClientFrame.Ping(streamId);
            }

            @Override
            protected void received(ServerFrame frame) {}

            @Override
            protected boolean recoversFrom(ErrorCode code) {
                return true;
            }

            @Override
            protected void ended(ServerFrame.Cancelled frame) {
                failures.add(frame);
            }
        };
        session.open(stream);

        for (int i = 0; i < ENDPOINTS.size(); i++) {
            assertThat(failures).isEmpty();
            run(session, 100);
            members.greet();
            members.open.get(0).say(new ServerFrame.Cancelled(stream.id, ErrorCode.FAILED_PRECONDITION, "no key", 0));
        }

        assertThat(members.asked).containsExactlyInAnyOrderElementsOf(ENDPOINTS);
        assertThat(failures).hasSize(1);
        assertThat(session.isConnected()).isTrue();
    }

    @Test
    void connectedMemberAnswers_hurryChangesNothing() {
        Session session = session(1);
        session.tick();
        members.greet();
        session.hurry();
        now += TICK;
        members.open.get(0).say(new ServerFrame.Pong(0));

        run(session, 500);

        assertThat(members.asked).hasSize(1);
    }
}
