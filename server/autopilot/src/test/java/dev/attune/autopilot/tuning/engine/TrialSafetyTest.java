package dev.attune.autopilot.tuning.engine;

import static dev.attune.autopilot.tuning.engine.TuningFixture.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An executor completes two tasks a second, and has 30 in its queue. Only the queue of the instance {@code i1} is bounded. */
@Tag("full")
class TrialSafetyTest {
    private static final List<String> IDS = List.of("i0", "i1");

    private final TuningFixture bed = new TuningFixture();

    @AfterEach
    void close() {
        bed.close();
    }

    @ParameterizedTest
    @CsvSource({
        "spring.task.execution.pool.core-size, auto, 40, RECOMMENDED, 'overflow the queue (free places: 10; needed: 200)'",
        "workers, auto, 229, RECOMMENDED, 'overflow the queue (free places: 199; needed: 200)'",
        "workers, approve, 40, AWAIT_APPROVAL, 'overflow the queue (free places: 10; needed: 200)'",
        "workers, auto, 230, APPLY, 'as the goal is missed: measured 30'"
    })
    void aStep_isTakenOnlyIfTheQueueCanHoldItsFailure(
            String key, String mode, int capacity, String outcome, String reason) {
        bed.put(TuningFixture.FILE, key + ": 4\n");
        bed.put(
                TuningFixture.POLICIES,
                "kind: TuningPolicy\nmetadata: {name: queue, app: orders}\nspec: {preset: executor, envelope: [4, 16], mode: %s, key: %s}"
                        .formatted(mode, key));
        bed.signals.level("adapter_executor_waiting", 30);
        bed.signals.level("adapter_executor_active", 4);
        bed.fleet(IDS, () -> report(capacity));

        bed.steps(bed.host(1), 9);

        assertThat(bed.decisions(QUEUE))
                .filteredOn(each -> each.said().to().equals("8"))
                .first()
                .matches(each -> each.said().outcome().equals(outcome), outcome)
                .matches(each -> each.said().sentence().contains(reason), reason);
        assertThat(bed.read().release().text().toUtf8()).contains(outcome.equals("APPLY") ? ": 8" : ": 4");
    }

    private void report(int capacity) {
        bed.settle(IDS);
        long now = bed.millis.get();
        bed.signals.offer(new Sample.Gauge(SeriesId.of("adapter_executor_queue_capacity", "i1"), now, capacity));
        if (now % 10_000 == 0) return;
        for (String id : IDS)
            bed.signals.offer(new Sample.Increase(SeriesId.of("adapter_executor_completed_total", id), now, 20));
    }
}
