package dev.attune.autopilot.tuning.engine;

import static dev.attune.autopilot.tuning.engine.TuningFixture.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Policies raise an overloaded executor in vain, and lower it again. The instance {@code i1} may keep its threads. */
@Tag("full")
class DecreaseCheckTest {
    private static final String KEY = "spring.task.execution.pool.core-size";
    private static final String PRESET = "preset: executor";
    private static final List<String> IDS = List.of("i0", "i1");
    private static final String NO_EFFECT = "the decrease from 8 to 4 has not taken effect: i1 still uses 8";

    private final TuningFixture bed = new TuningFixture();
    private final TuningHost host = bed.host(1);
    private final Map<String, Integer> threads = new TreeMap<>();
    private String key = KEY;
    private boolean keepsThreads = true;
    private boolean hangs;

    @AfterEach
    void close() {
        bed.close();
    }

    @Test
    void anUndoThatIsIgnored_stopsThePolicy_untilTheInstanceIsRestarted() {
        runUntilUndone(PRESET);
        bed.steps(host, 5);
        assertThat(sentence()).contains(NO_EFFECT, "[BUSY]");

        bed.steps(host, 5);
        assertThat(sentence()).contains("only recommends", NO_EFFECT, "restart", "attune tune resume " + QUEUE);

        bed.holds.resume(TuningFixture.ANA, QUEUE);
        bed.steps(host, 2);
        assertThat(bed.state(QUEUE).tripped()).contains(NO_EFFECT);
        assertThat(size()).isEqualTo(4);

        threads.clear();
        bed.steps(host, 5);
        bed.holds.resume(TuningFixture.ANA, QUEUE);
        bed.steps(host, 6);
        assertThat(size()).isEqualTo(8);
    }

    @Test
    void anUndoThatTakesEffect_stopsNothing() {
        keepsThreads = false;
        runUntilUndone(PRESET);
        bed.steps(host, 10);

        assertThat(bed.state(QUEUE).decrease()).isNull();
        assertThat(sentence()).contains("completed no more work").doesNotContain("only recommends");
    }

    @Test
    void tasksThatHang_onlyMakeThePolicyWait() {
        runUntilUndone(PRESET);
        hangs = true;
        bed.steps(host, 35);
        assertThat(sentence()).contains(NO_EFFECT, "[BUSY]");

        hangs = false;
        keepsThreads = false;
        bed.steps(host, 6);
        assertThat(sentence()).doesNotContain(NO_EFFECT);
    }

    @Test
    void aThreshold_isCheckedByTheAdaptersGauge() {
        runUntilUndone("key: " + KEY + ", steps: {when: 'avg(adapter_executor_active, 30s) < 5', for: 0s, set: 8},"
                + " return: {for: 30s}, limits: {tick: 10s, maxStep: 100%}");
        bed.steps(host, 10);

        assertThat(bed.state(QUEUE).tripped()).contains(NO_EFFECT);
    }

    @Test
    void aKeyOfTheApplication_isCheckedByTheProxy() {
        key = "workers";
        runUntilUndone(PRESET + ", key: workers");
        bed.steps(host, 10);

        assertThat(bed.state(QUEUE).tripped()).contains(NO_EFFECT);
    }

    private void runUntilUndone(String spec) {
        bed.put(TuningFixture.FILE, key + ": 4\n");
        bed.put(
                TuningFixture.POLICIES,
                "kind: TuningPolicy\nmetadata: {name: queue, app: orders}\nspec: {mode: auto, envelope: [4, 16], "
                        + spec + "}");
        bed.signals.level("adapter_executor_waiting", 50);
        bed.signals.level("adapter_executor_active", id -> threads.getOrDefault(id, 0));
        bed.fleet(IDS, this::runInstances);
        for (int size : new int[] {8, 4}) {
            for (int step = 0; step < 30 && size() != size; step++) bed.steps(host, 1);
            assertThat(size()).as(sentence()).isEqualTo(size);
        }
    }

    private void runInstances() {
        bed.settle(IDS);
        int size = size();
        for (String id : IDS) {
            threads.merge(id, size, (old, now) -> keepsThreads && id.equals("i1") ? Math.max(old, now) : now);
            bed.signals.offer(new Sample.Increase(
                    SeriesId.of("adapter_executor_completed_total", id), bed.millis.get(), hangs ? 0 : 20));
        }
    }

    private int size() {
        return Integer.parseInt(bed.read().release().text().toUtf8().replaceAll("\\D", ""));
    }

    private String sentence() {
        return bed.newest(QUEUE).said().sentence();
    }
}
