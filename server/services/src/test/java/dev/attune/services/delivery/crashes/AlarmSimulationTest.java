package dev.attune.services.delivery.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.services.delivery.crashes.AlarmScenario.Outcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Judges the alarms of simulated deployments. To measure, set {@code attune.alarms.seed}, {@code attune.alarms.tries} and {@code attune.alarms.unversioned}. */
@Tag("full")
final class AlarmSimulationTest {
    @Test
    void offeredUndos_endTheDeaths_andOutagesAreReported() {
        long first = Long.getLong("attune.alarms.seed", 0);
        Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
        List<String> mistakes = new ArrayList<>();
        for (long seed = first; seed < first + Integer.getInteger("attune.alarms.tries", 300); seed++) {
            try (TwoNodes nodes = new TwoNodes()) {
                AlarmScenario scenario =
                        new AlarmScenario(nodes, seed, !Boolean.getBoolean("attune.alarms.unversioned"));
                Outcome outcome = scenario.run();
                counts.merge(outcome, 1, Integer::sum);
                if (outcome == Outcome.WRONG_UNDO || outcome == Outcome.MISSED)
                    mistakes.add(outcome + " at seed " + seed + scenario.story());
            }
        }
        String summary =
                "alarms: " + counts + "\n" + mistakes.stream().limit(30).collect(Collectors.joining("\n"));
        System.out.println(summary);

        int right = counts.getOrDefault(Outcome.RIGHT_UNDO, 0);
        assertThat(counts.getOrDefault(Outcome.UNDO_WITHHELD, 0)).as(summary).isLessThan(right / 5);
        assertThat(counts.getOrDefault(Outcome.INSUFFICIENT_UNDO, 0))
                .as(summary)
                .isLessThanOrEqualTo(right / 20);
        assertThat(counts.getOrDefault(Outcome.WRONG_UNDO, 0)).as(summary).isLessThanOrEqualTo(right / 100);
        assertThat(counts.getOrDefault(Outcome.MISSED, 0)).as(summary).isLessThanOrEqualTo(right / 100);
    }
}
