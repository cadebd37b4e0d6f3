package dev.attune.server.membership;

import static dev.attune.server.membership.StallRule.STALL_ROUNDS;
import static dev.attune.server.membership.StallRule.SUBSTITUTE_ROUNDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.server.membership.StallRule.Round;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

final class StallRuleTest {
    private static final OptionalLong NO_SYNC = OptionalLong.empty();
    private static final OptionalLong SYNC = OptionalLong.of(7);
    private static final Round CURRENT = new Round(1, NO_SYNC, false, true);
    private static final Round BEHIND = new Round(1, NO_SYNC, true, true);

    private final StallRule rule = new StallRule();

    @Test
    void idleNode_stays() {
        assertThat(run(100, round -> CURRENT)).containsOnly(false);
        assertThat(rule.isStalled()).isFalse();
    }

    @Test
    void busyNodeThatIsAlwaysBehindAndSyncing_stays() {
        assertThat(run(100, round -> new Round(round / 5, OptionalLong.of(round / 5), true, true)))
                .containsOnly(false);
        assertThat(rule.isStalled()).isFalse();
    }

    @Test
    void longTransactionThatAnotherNodeFinishesFirst_isNoStall() {
        run(60, round -> CURRENT);

        assertThat(run(STALL_ROUNDS - 1, round -> BEHIND)).containsOnly(false);
        assertThat(rule.isStalled()).isFalse();
    }

    @Test
    void nodeThatAppliesNothing_stepsAsideUntilItHasCaughtUp() {
        assertThat(run(STALL_ROUNDS + SUBSTITUTE_ROUNDS, round -> BEHIND)).endsWith(false, true);
        assertThat(run(100, round -> new Round(2 + round, NO_SYNC, true, true))).containsOnly(true);
        assertThat(run(STALL_ROUNDS, round -> CURRENT)).endsWith(true, false);
    }

    @Test
    void leaderThatAppliesWhileItsFsyncHangs_stepsAside() {
        assertThat(run(STALL_ROUNDS + SUBSTITUTE_ROUNDS, round -> new Round(round, SYNC, false, true)))
                .endsWith(false, true);
    }

    @Test
    void stallOfAllNodes_isReportedButMovesNoClient() {
        assertThat(run(100, round -> new Round(1, SYNC, false, false))).containsOnly(false);
        assertThat(rule.isStalled()).isTrue();

        assertThat(run(SUBSTITUTE_ROUNDS - 1, round -> new Round(1, SYNC, true, true)))
                .containsOnly(false);
        assertThat(run(STALL_ROUNDS, round -> CURRENT)).containsOnly(false);
    }

    @Test
    void nodeThatLosesItsSubstitutes_servesAgainAfterAGracePeriod() {
        run(20, round -> BEHIND);

        assertThat(run(ClientGate.GRACE_ROUNDS, round -> new Round(1, SYNC, true, false)))
                .endsWith(true, false);
    }

    /** Returns for each round whether the node steps aside. */
    private Boolean[] run(int count, IntFunction<Round> rounds) {
        Boolean[] results = new Boolean[count];
        for (int i = 0; i < count; i++) {
            rule.observe(rounds.apply(i));
            results[i] = rule.stepsAside();
        }
        return results;
    }
}
