package dev.attune.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.server.membership.ReadinessRule.Peers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReadinessRuleTest {
    @Test
    void impairedNode_refusesOnlyBesideASubstitute_untilItRecovers() {
        ReadinessRule rule = new ReadinessRule(false);
        assertThat(runImpaired(rule, 100, Peers.NOT_READY)).containsOnly(false);
        assertThat(runImpaired(rule, 100, Peers.SUBSTITUTE)).containsOnly(true);
        assertThat(rule.observe(false, Peers.SUBSTITUTE)).isFalse();
    }

    @Test
    void refusal_outlastsEachElection_butNotAnOutage() {
        ReadinessRule rule = new ReadinessRule(true);
        assertThat(runImpaired(rule, ReadinessRule.ELECTION_ROUNDS - 1, Peers.NOT_READY))
                .containsOnly(true);
        rule.observe(true, Peers.SUBSTITUTE);
        assertThat(runImpaired(rule, ReadinessRule.ELECTION_ROUNDS, Peers.NOT_READY))
                .endsWith(true, false);
    }

    @Test
    void startWithoutAMajority_servesBeforeApplicationsGiveUp() {
        assertThat(runImpaired(new ReadinessRule(true), 3, Peers.NO_MAJORITY)).containsExactly(true, false, false);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, NOT_READY",
        "1, 0, NOT_READY",
        "1, 1, NO_MAJORITY",
        "2, 1, NO_MAJORITY",
        "3, 1, NOT_READY",
        "3, 2, NO_MAJORITY"
    })
    void majority_isLostWithHalfOfTheVoters(int voters, int unreachable, Peers expected) {
        assertThat(Peers.of(false, voters, unreachable)).isEqualTo(expected);
    }

    private static List<Boolean> runImpaired(ReadinessRule rule, int rounds, Peers peers) {
        return Stream.generate(() -> rule.observe(true, peers)).limit(rounds).toList();
    }
}
