package dev.attune.server.membership;

import static dev.attune.server.membership.LagTracker.APPLY_ROUNDS;
import static dev.attune.server.membership.LagTracker.CONFIRM_ROUNDS;
import static dev.attune.server.membership.LagTracker.STALL_ROUNDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.server.membership.LagTracker.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LagTrackerTest {
    private static final OptionalLong NO_SYNC = OptionalLong.empty();
    private static final OptionalLong SYNC = OptionalLong.of(7);

    private final LagTracker lag = new LagTracker();
    private long round;

    @Test
    void busyNodeThatIsAlwaysALittleBehindAndSyncing_isNotLate() {
        run(100, now -> new Round(now, now + APPLY_ROUNDS, OptionalLong.of(now), true));
        assertThat(lag.isLate()).isFalse();
    }

    @Test
    void occasionalSlowFsyncs_doNotAddUp() {
        for (int i = 0; i < 20; i++) {
            run(STALL_ROUNDS, now -> new Round(now, now, SYNC, true));
            assertThat(lag.isStalled()).isFalse();
            run(STALL_ROUNDS, LagTrackerTest::current);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 1_000})
    void slowFsyncs_areOneStall_althoughTheNodeAppliesWrites(int seconds) {
        LongFunction<Round> slow = now -> new Round(now, now, OptionalLong.of(now / seconds), true);
        run(14, slow);
        assertThat(run(100, slow)).containsOnly(true);
        assertThat(lag.hasSlowSyncs()).isTrue();
    }

    @Test
    void nodeThatFallsBehind_isStalledUntilItHasCaughtUp() {
        LongFunction<Round> halfSpeed = now -> new Round(now / 2, now, NO_SYNC, true);
        run(12, halfSpeed);
        assertThat(run(100, halfSpeed)).containsOnly(true);
        assertThat(lag.hasSlowSyncs()).isFalse();
        assertThat(run(STALL_ROUNDS, LagTrackerTest::current)).endsWith(true, false);
        assertThat(lag.isStalled()).isFalse();
    }

    @Test
    void stallOfAllNodes_isReported_andTheLastToRecoverKeepsItsClients() {
        assertThat(run(100, now -> new Round(1, 1, SYNC, false))).containsOnly(false);
        assertThat(lag.isStalled()).isTrue();
        assertThat(run(CONFIRM_ROUNDS - 1, now -> new Round(1, 2, SYNC, true))).containsOnly(false);
        assertThat(run(STALL_ROUNDS, LagTrackerTest::current)).containsOnly(false);
    }

    private static Round current(long revision) {
        return new Round(revision, revision, NO_SYNC, true);
    }

    /** Returns for each round whether the node is worse than the others. */
    private List<Boolean> run(int count, LongFunction<Round> rounds) {
        List<Boolean> results = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            lag.observe(rounds.apply(round++));
            results.add(lag.isWorseThanOthers());
        }
        return results;
    }
}
