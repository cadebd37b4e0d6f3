package dev.attune.tuning.plant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.load.Noise;
import dev.attune.tuning.control.Goal;
import dev.attune.tuning.control.GoalStep;
import dev.attune.tuning.control.Model;
import dev.attune.tuning.control.ValueRange;
import dev.attune.tuning.guard.Limits;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A metric {@code s = A c^-gamma} tracks its target while the load doubles, then falls to 0.35. */
@Tag("full")
class TrackingPlantTest {
    private static final int PHASE = 400;
    private static final ValueRange RANGE = new ValueRange(1e-3, 1e6, 1e-3, ValueRange.Scale.LOG, ValueRange.Relief.UP);

    @ParameterizedTest
    @CsvSource({"0.5,0", "0.5,1", "0.5,3", "1,0", "1,1", "1,3", "2,0", "2,1", "2,3"})
    @DisplayName("S2: tracking is within 6 % on average for every elasticity and lag, without swinging")
    void tracking_isCloseAndStable(double gamma, int lag) {
        double error = 0;
        int ticks = 0;
        double swing = 0;
        for (int seed = 0; seed < 5; seed++) {
            Noise noise = new Noise(50_000 + seed);
            GoalPlant loop = new GoalPlant(
                    new Goal(1, Goal.Kind.SOFT, Goal.Direction.TRACK, 0.1),
                    new Model(-gamma / 100),
                    lag,
                    RANGE,
                    100,
                    new Limits(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, 0.25, 0.5, 0, 0, 0, 0));
            double atStart = StrictMath.pow(100, gamma);
            double[] loads = {1, 2, 2 * 0.35};
            Deque<Double> measured = new ArrayDeque<>();
            for (int t = 0; t < PHASE * loads.length; t++) {
                double metric = loads[t / PHASE] * atStart * StrictMath.pow(loop.current(), -gamma);
                measured.addLast(metric * StrictMath.exp(0.05 * noise.normal()));
                if (measured.size() > lag + 1) measured.removeFirst();
                loop.tick(measured.peekFirst());
                double off = Math.abs(StrictMath.log(metric));
                error += off;
                ticks++;
                // The last quarter of each phase: what is left once the step is over.
                if (t % PHASE > PHASE * 3 / 4) swing = Math.max(swing, off);
            }
        }
        assertThat(error / ticks).isLessThanOrEqualTo(0.06);
        assertThat(swing).isLessThanOrEqualTo(0.25);
    }

    @ParameterizedTest
    @CsvSource({"0.01,0.001", "0.001,0.01", "0.01,0.1"})
    void whenTheResponseChangesTenfold_theTargetIsMetAgainWithinFiveMinutes(double before, double after) {
        GoalPlant loop = workers(null);
        for (int t = 0; t < 40; t++) loop.tick(before * loop.current());
        assertThat(before * loop.current()).isBetween(0.54, 0.66);

        for (int t = 0; t < 10; t++) {
            double from = loop.current();
            assertThat(loop.tick(after * from)).as("the step limit holds").isLessThanOrEqualTo(2 * from);
        }

        assertThat(after * loop.current()).isBetween(0.54, 0.66);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 10})
    void aTypedGainThatIsTenTimesOff_isCorrected(double gain) {
        GoalPlant loop = workers(new Model(gain * 0.01));

        for (int t = 0; t < 10; t++) loop.tick(0.01 * loop.current());

        assertThat(0.01 * loop.current()).isBetween(0.54, 0.66);
        assertThat(loop.last().proposal().evidence().get(GoalStep.ELASTICITY)).isBetween(0.7, 1.4);
    }

    @Test
    void aMetricThatFallsAsTheKeyRises_isTrackedWithoutAGain() {
        GoalPlant loop = workers(null);

        for (int t = 0; t < 12; t++) loop.tick(60 / loop.current());

        assertThat(60 / loop.current()).isBetween(0.54, 0.66);
    }

    private static GoalPlant workers(@Nullable Model prior) {
        return new GoalPlant(
                new Goal(0.6, Goal.Kind.SOFT, Goal.Direction.TRACK, 0.1),
                prior,
                new ValueRange(2, 1_000, 1, ValueRange.Scale.LINEAR, ValueRange.Relief.NONE),
                20,
                new Limits(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, 0.5, 1, 0, 0, 0, 0));
    }
}
