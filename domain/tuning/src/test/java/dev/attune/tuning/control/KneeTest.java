package dev.attune.tuning.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KneeTest {
    private static final Goal BELOW_FOUR = new Goal(4, Goal.Kind.SOFT, Goal.Direction.BELOW, false, 0.1, 1);

    private static Optional<Knee> find(double... metrics) {
        return Knee.find(
                IntStream.range(0, metrics.length)
                        .mapToObj(i -> new Model.Sample(4 + 6 * i, new double[] {metrics[i]}))
                        .toList(),
                BELOW_FOUR);
    }

    @Test
    void aCliffAndAPlain_haveAKnee_inEitherDirection() {
        assertThat(find(8.2, 5, 2.8, 2.9, 2.85)).contains(new Knee(16, 10));
        assertThat(find(2.8, 2.9, 2.85, 9)).contains(new Knee(16, 22));
    }

    @Test
    void aLineAPlainAndNoise_haveNone() {
        assertThat(find(6, 5, 3, 2)).isEmpty();
        assertThat(find(3, 3, 3, 3)).isEmpty();
        assertThat(find(3, 9, 3, 9)).isEmpty();
    }
}
