package dev.attune.health.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.verdict.StageEvidence.NewError;
import dev.attune.signals.series.ComparisonSide;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NewErrorsTest {
    private static final long NOW = 1_700_000_400_000L;

    @Test
    void errorsThatWereKnownBefore_areNoNewErrors() {
        NewErrors errors = new NewErrors(List.of("old"));
        errors.add("old", "c1", ComparisonSide.CANARY, NOW);
        for (int i = 0; i < 3; i++) errors.add("new", i == 0 ? "c1" : "c2", ComparisonSide.CANARY, NOW + i * 60_000L);
        errors.add("both", "b1", ComparisonSide.BASELINE, NOW);
        errors.add("new", "canary of the stage before", ComparisonSide.OTHER, NOW);

        assertThat(errors.evidence())
                .containsExactly(new NewError("both", 0, 0, 0, 1), new NewError("new", 3, 2, 3, 0));
    }
}
