package dev.attune.config.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("R13: no merge or undo loses a value, and a canary's value reaches nobody else")
@Tag("full")
final class MergeSimulationTest {
    private static final int SEEDS = 200;

    @Test
    void everyInstance_getsTheValuesOfTheModel() {
        for (long seed = 1; seed <= SEEDS; seed++)
            assertThat(new MergeSimulation(seed, MergeSimulation.Bug.NONE).run())
                    .as("seed %d", seed)
                    .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(value = MergeSimulation.Bug.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void injectedBug_isFound(MergeSimulation.Bug bug) {
        assertThat(LongStream.rangeClosed(1, SEEDS).anyMatch(seed -> differsFromModel(seed, bug)))
                .isTrue();
    }

    private static boolean differsFromModel(long seed, MergeSimulation.Bug bug) {
        try {
            return new MergeSimulation(seed, bug).run().isPresent();
        } catch (IllegalArgumentException e) {
            // The lock has refused the broken state, which says nothing about the comparison.
            return false;
        }
    }
}
