package dev.attune.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.server.membership.LeaderlessRule.Action;
import dev.attune.server.membership.LeaderlessRule.Elsewhere;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeaderlessRuleTest {
    private final LeaderlessRule rule = new LeaderlessRule();

    @ParameterizedTest
    @CsvSource({"CURRENT, REFUSE", "UNKNOWN, DISCONNECT", "NO_MAJORITY, KEEP"})
    void clients_stayForTheTimeOfAnElection(Elsewhere elsewhere, Action afterwards) {
        for (int i = 0; i < LeaderlessRule.GRACE_ROUNDS; i++)
            assertThat(rule.observe(elsewhere)).isEqualTo(Action.KEEP);
        assertThat(rule.isCutOff()).isFalse();
        assertThat(rule.observe(elsewhere)).isEqualTo(afterwards);
        assertThat(rule.isCutOff()).isTrue();
    }

    @Test
    void clientsOfAnIsolatedNode_areDisconnectedLessAndLessOften() {
        assertThat(IntStream.rangeClosed(1, 200).filter(round -> rule.observe(Elsewhere.UNKNOWN) != Action.KEEP))
                .containsExactly(6, 8, 10, 12, 14, 16, 20, 28, 44, 76, 136, 196);
    }
}
