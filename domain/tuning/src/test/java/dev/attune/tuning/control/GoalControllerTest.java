package dev.attune.tuning.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.attune.model.Bytes;
import dev.attune.model.wire.Encoder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GoalControllerTest {
    private static final ValueRange RANGE =
            new ValueRange(8, 1_024, 1, ValueRange.Scale.LINEAR, ValueRange.Relief.DOWN);

    @Test
    void aboveTheAim_theKeyMovesDownUrgently_belowItUpSlowly() {
        Proposal down = step(Goal.Kind.HARD, 2, 300, 490, Double.NaN);
        Proposal up = step(Goal.Kind.HARD, 2, 300, 400, Double.NaN);

        // The aim is 500 less 6 %: 470. Relief goes all the way, and growth half of it.
        assertThat(down.urgent()).isTrue();
        assertThat(down.to().number()).isEqualTo(289);
        assertThat(up.urgent()).isFalse();
        assertThat(up.to().number()).isEqualTo(316);
    }

    @Test
    void aNegativeGain_movesTheOtherWay() {
        assertThat(step(Goal.Kind.SOFT, -2, 300, 700, Double.NaN).to().number()).isGreaterThan(300);
    }

    @Test
    void closeToTheGoal_nothingMoves() {
        assertThat(step(Goal.Kind.SOFT, 2, 300, 480, Double.NaN).change()).isFalse();
        assertThat(step(Goal.Kind.HARD, 2, 300, 465, Double.NaN).change()).isFalse();
    }

    @Test
    void aProxy_isWhereTheMoveStartsFrom() {
        // The queue is at 250 of 300: what is to shrink is the queue.
        assertThat(step(Goal.Kind.HARD, 2, 300, 490, 250).to().number()).isEqualTo(239);
        // It still shrinks to a bound of 200: a lower one would be too low once it is there.
        assertThat(step(Goal.Kind.HARD, 2, 200, 490, 250).change()).isFalse();
        // Safe again before it got there: the bound is where the queue is.
        assertThat(step(Goal.Kind.HARD, 2, 200, 400, 250).to().number()).isEqualTo(266);
        // An empty queue says nothing against its bound.
        assertThat(step(Goal.Kind.HARD, 2, 300, 400, 10).to().number()).isEqualTo(316);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void theStateOfTheReleasedSearch_isRead_andItsLayoutIsStillWritten(int points) {
        Encoder out = new Encoder();
        for (long time : new long[] {5, 6, 7, 8, 9, 10}) out.varint(time);
        for (double number : new double[] {12, 6, 1, 30, 6, 20, 0}) out.fixed64(Double.doubleToLongBits(number));
        out.varint(0).bool(true).varint(points);
        for (int i = 0; i < points; i++)
            out.fixed64(1).fixed64(2).fixed64(3).bool(false).bool(true);
        Bytes released = out.bool(false).toBytes();

        GoalState state = GoalState.decode(released);

        assertThat(List.of(state.value, state.capacity, state.failedValue)).containsExactly(12.0, 30.0, 6.0);
        assertThat(state.sign).isEqualTo(-1);
        if (points == 0) assertThat(state.encode().toArray()).startsWith(released.toArray());
    }

    @Test
    void theStateOfThePreviousModel_isRead_andItsLayoutIsStillWritten() {
        GoalState state = new GoalState();
        state.value = 12;
        Encoder added = new Encoder();
        state.relief.write(added);
        state.durations.write(added);
        byte[] stored = state.encode().toArray();
        byte[] released = Arrays.copyOf(stored, stored.length - added.toArray().length);

        assertThat(GoalState.decode(Bytes.wrap(released)).encode()).isEqualTo(state.encode());
        // Version 07348159 writes neither an absent unproven step nor the durations.
        assertThat(GoalState.decode(Bytes.wrap(Arrays.copyOf(stored, stored.length - 2)))
                        .encode())
                .isEqualTo(state.encode());
    }

    @Test
    void theShownModel_agreesWithItsObservations_whateverWasAssumed() {
        GoalState state = new GoalState();
        state.addObservation(new OperatingPoint(200, Double.NaN, 2.32, Double.NaN));
        state.addObservation(new OperatingPoint(400, Double.NaN, 4.64, Double.NaN));

        LearnedModel model = LearnedModel.of(Map.of(GoalStep.ELASTICITY, -0.03, "goal", 1.0), state.encode())
                .orElseThrow();

        assertThat(model.elasticity()).isEqualTo(1, within(0.01));
    }

    private static Proposal step(Goal.Kind kind, double gain, double current, double metric, double proxy) {
        Goal goal = new Goal(500, kind, Goal.Direction.BELOW, Goal.deadBand(kind));
        GoalController.Timing timing = new GoalController.Timing(30_000, 50_000, 300_000, 7_200_000);
        GoalObservation seen = new GoalObservation(
                1_000_000,
                0,
                current,
                current,
                metric,
                Double.NaN,
                Double.NaN,
                Double.NaN,
                Double.NaN,
                proxy,
                Double.POSITIVE_INFINITY,
                true,
                false,
                Double.NaN);
        return new GoalController(goal, new Model(gain), RANGE, timing, new KeyDirection(0, true, false, false))
                .step(Bytes.EMPTY, seen)
                .proposal();
    }
}
