package dev.attune.tuning.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClaimTest {
    private static Claim claim(String policy, int priority) {
        return new Claim(policy, true, priority);
    }

    @Test
    void theGreaterPriority_ownsTheKey() {
        Claim low = claim("a", 1);
        Claim high = claim("b", 2);

        assertThat(low.findConflict(List.of(high))).isEqualTo("b");
        assertThat(high.findConflict(List.of(low))).isEmpty();
    }

    @Test
    void equalPriorities_areDecidedByName_soThatThereIsOneOwner() {
        Claim first = claim("a", 1);
        Claim second = claim("b", 1);

        assertThat(first.findConflict(List.of(second, first))).isEmpty();
        assertThat(second.findConflict(List.of(first, second))).isEqualTo("a");
    }

    @Test
    void policiesThatOnlyShow_standInNobodysWay() {
        Claim shows = new Claim("a", false, 9);

        assertThat(claim("b", 0).findConflict(List.of(shows))).isEmpty();
    }
}
