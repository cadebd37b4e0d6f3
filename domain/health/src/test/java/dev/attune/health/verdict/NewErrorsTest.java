package dev.attune.health.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.verdict.StageEvidence.NewError;
import dev.attune.signals.series.ComparisonSide;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NewErrorsTest {

    @Test
    void errorsThatWereKnownBefore_areNoNewErrors() {
        NewErrors errors = new NewErrors(List.of("old"), List.of(), 2);

        errors.add("old", "c1", ComparisonSide.CANARY, 0);
        for (int i = 0; i < 3; i++) errors.add("new", i == 0 ? "c1" : "c2", ComparisonSide.CANARY, 0);
        errors.add("both", "b1", ComparisonSide.BASELINE, 0);
        errors.add("new", "canary of the stage before", ComparisonSide.OTHER, 0);

        assertThat(errors.evidence()).containsExactly(new NewError("both", 0, false), new NewError("new", 3, true));
    }

    @ParameterizedTest
    @CsvSource({
        "4,2,2,1,0,false",
        "4,9,1,1,0,false",
        "4,9,3,1,1,false",
        "1,9,1,0,0,false",
        "1,3,1,1,0,false",
        "1,4,1,1,0,true",
        "4,3,2,0,0,true"
    })
    void error_fails_onlyIfItIsFrequentAndOnCanariesAlone(
            int canaries, int lines, int instances, int stepsApart, int baselineLines, boolean fails) {
        NewErrors errors = new NewErrors(List.of(), List.of(), canaries);

        for (int i = 0; i < lines; i++)
            errors.add("t", "c" + i % instances, ComparisonSide.CANARY, (long) i * stepsApart);
        for (int i = 0; i < baselineLines; i++) errors.add("t", "b", ComparisonSide.BASELINE, 0);

        assertThat(errors.evidence()).containsExactly(new NewError("t", lines, fails));
    }
}
