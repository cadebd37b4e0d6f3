package dev.attune.health.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.attune.signals.statistic.CountSeries;
import dev.attune.signals.statistic.SequentialCounts.Count;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code 3x20} stands for three steps in each of which 20 of 100 requests fail. Both groups have the same past. */
class CountComparisonTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            harm after an outage              | 9x0 2x100 12x0 | 2x30                | 2x0             | REGRESSION
            the same without a baseline       | 9x0 20x100 6x0 | 2x30                | ''              | REGRESSION
            as many as usual                  | 30x2           | 18x2                | 18x2            | OK
            one stray error                   | 30x0           | 17x0 1x1            | 18x0            | OK
            a few errors without proof        | 30x0           | 1x2 6x0 1x2 6x0 1x2 | 15x0            | INCONCLUSIVE
            a recent burst                    | 30x0           | 5x0 2x80 11x0       | 18x0            | INCONCLUSIVE
            a burst that did not recur        | 30x0           | 5x0 2x80 30x0       | 37x0            | OK
            harm that begins late             | 30x0           | 40x0 6x30           | 46x0            | REGRESSION
            an outage of both                 | 30x0           | 4x0 3x100 11x0      | 5x0 3x100 10x0  | OK
            harm behind an outage of both     | 30x0           | 4x100 14x5          | 4x100 14x0      | REGRESSION
            an outage of both, all the time   | 30x0           | 18x60               | 18x60           | INCONCLUSIVE
            harm that spills to the baseline  | 30x0           | 8x60                | 8x10            | REGRESSION
            an outage of the baseline         | 30x0           | 18x0                | 18x60           | OK
            a partial repair                  | 30x0 6x90      | 18x10               | 18x90           | OK
            the same without a baseline       | 30x0 6x90      | 18x10               | ''              | OK
            """)
    void verdict_followsTheEvidence(String name, String past, String canary, String baseline, Verdict expected) {
        GuardVerdict found = evaluate(past, canary, baseline, 0);

        assertThat(found.verdict()).as("%s: %s", name, found).isEqualTo(expected);
    }

    @Test
    void flappingPast_onlyDelaysTheProof() {
        assertThat(evaluate("2x100 6x0 ".repeat(12), "112x30", "18x0", 0).verdict())
                .isEqualTo(Verdict.REGRESSION);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1})
    void baselineWithHardlyAnyRequests_doesNotPassFailingCanaries(double requests) {
        CountSeries idle = new CountSeries(Collections.nCopies(18, new Count(0, requests)));

        assertThat(evaluate("30x0", "18x30", idle, 0).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void pass_showsBothGroups() {
        assertThat(evaluate("30x2", "10x1", "10x2", 0).reason())
                .isEqualTo("within the margin: 10 in 1000 on the canaries, 20 in 1000 on the baseline");
    }

    @Test
    void evidenceOfEarlierStages_addsUp() {
        GuardVerdict alone = evaluate("30x1", "12x3", "12x1", 0);
        GuardVerdict later = evaluate("30x1", "12x3", "12x1", 4.5);

        assertThat(alone.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(later.evidence()).isEqualTo(alone.evidence() + 4.5, within(1e-9));
        assertThat(later.verdict()).isEqualTo(Verdict.REGRESSION);
    }

    private static GuardVerdict evaluate(String past, String canary, String baseline, double earlier) {
        return evaluate(past, canary, parse(baseline), earlier);
    }

    private static GuardVerdict evaluate(String past, String canary, CountSeries baseline, double earlier) {
        return new CountComparison(new GuardEvidence.Counts(
                        Guard.critical("errors", Guard.Worse.UP, 0.5),
                        true,
                        new GuardEvidence.GroupCounts(parse(past), parse(canary)),
                        new GuardEvidence.GroupCounts(parse(past), baseline),
                        1,
                        earlier))
                .evaluate(0.01);
    }

    private static CountSeries parse(String runs) {
        List<Count> points = new ArrayList<>();
        for (String run : runs.split(" ", -1)) {
            String[] parts = run.split("x", -1);
            if (parts.length == 2)
                points.addAll(
                        Collections.nCopies(Integer.parseInt(parts[0]), new Count(Integer.parseInt(parts[1]), 100)));
        }
        return new CountSeries(points);
    }
}
