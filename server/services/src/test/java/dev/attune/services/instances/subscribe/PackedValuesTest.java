package dev.attune.services.instances.subscribe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.config.Coordinate;
import dev.attune.services.instances.subscribe.EffectiveFiles.Value;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PackedValuesTest {
    @Test
    void packedValues_equalTheOriginalOnes() {
        Coordinate file = new Coordinate("prod", "orders", "default", "a.yaml");
        List<Value> values = IntStream.range(0, 5_000)
                .mapToObj(i -> new Value(
                        "k" + i,
                        "值".repeat(i % 4),
                        i % 2 == 0 ? file : null,
                        "layer" + i % 3,
                        i % 5 == 0 ? Set.of("p" + i) : Set.of(),
                        i % 7 == 0))
                .toList();

        assertThat(PackedValues.copyOf(values, "ab".repeat(32)))
                .isInstanceOf(PackedValues.class)
                .isEqualTo(values);
    }
}
