package dev.attune.health.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.work.InstanceReadings;
import dev.attune.health.work.Period;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkOutcome;
import dev.attune.signals.series.Steps;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CanaryEffectTest {
    @ParameterizedTest
    @CsvSource({
        "UNAVAILABLE, 30, 0.03, 0, 0, true",
        "REFUSED, 30, 0.03, 0, 0, true",
        "REDIRECTED, 30, 0.03, 0, 0, true",
        "DONE, 30, 0.3, 1, 0, true",
        "DONE, 0, 0.03, 0, 1, true",
        "DONE, 30, 0.03, 0, 0, false",
        "DONE, 0, 0.03, 0, 0, false",
        "DONE, 0, 0.03, 50, 1, false",
        "FAILED, 30, 0.03, 0, 1, false",
        "ABANDONED, 30, 5, 0, 0, false"
    })
    void onlyTheEffectsThatTheOptionExcuses_mayBeIntended(
            WorkOutcome outcome, int count, double seconds, int inProgress, int unready, boolean expected) {
        TrafficLog log = new TrafficLog(Steps.DEFAULT, 0);
        for (int step = 1; step <= 6; step++) {
            log.add("canary", "GET /orders", Work.of(outcome, count, count * seconds));
            log.addState("canary", new InstanceReadings(1, inProgress, 1, unready));
            log.add("other", "GET /orders", Work.of(WorkOutcome.DONE, 30, 0.9));
            log.addState("other", new InstanceReadings(1, 0, 1, 0));
            log.advanceTo(step);
        }

        assertThat(CanaryEffect.mayBeIntended(Period.sum(log.readRecent()), List.of("canary"), 10))
                .isEqualTo(expected);
    }
}
