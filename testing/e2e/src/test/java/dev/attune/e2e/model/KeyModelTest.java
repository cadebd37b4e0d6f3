package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs sequences of commands on the product and on the {@link ReferenceModel}.
 *
 * <p>{@code attune.model.steps} sets the length, and {@code attune.seed} the first seed, each of which makes up to 100 steps. {@code
 * attune.model.kinds} is a regular expression that selects {@link StepKind}s, and {@code attune.model.differences} the number of
 * differences after which it stops. {@code attune.model.script} runs one script instead of those in {@code sequences.txt}. This one shows
 * the known gap in which a rollback restores a tuned value: {@code 1 set pool=2; 2 canary-set shop-beta pool=1; 3 rollback shop @1; 4
 * overload; 5 recover; 6 canary-release shop-beta; 7 rollback shop @5}.
 *
 * <p>It accepts four differences, and prints how often they occurred. A rollback may be refused if it changes no value, or undoes a
 * rollout whose keys another rollout holds. The REST rollback of a request that only stopped a rollout may succeed without an effect. An
 * apply may stop at a value of an emergency although somebody has changed the key and set that value again. An undo may leave any order
 * if keys have moved since the write began.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class KeyModelTest {
    private static final int SEEDS_PER_REPORT = 50;

    private final SequenceRunner runner;

    KeyModelTest(@TempDir Path directory) throws IOException {
        runner = new SequenceRunner(directory);
    }

    @AfterAll
    void stop() {
        runner.close();
    }

    @Test
    void randomSequences_matchTheModel() {
        long steps = Long.getLong("attune.model.steps", 1_000);
        int differencesMax = Integer.getInteger("attune.model.differences", 1);
        long first = Long.getLong("attune.seed", 1);
        Set<StepKind> kinds = EnumSet.allOf(StepKind.class);
        kinds.removeIf(kind -> !kind.toString().matches(System.getProperty("attune.model.kinds", ".*")));
        assertThat(kinds).as("attune.model.kinds").isNotEmpty();

        RunStatistics statistics = new RunStatistics();
        List<String> differences = new ArrayList<>();
        long seed = first;
        for (; statistics.steps() < steps && seed - first < steps && differences.size() < differencesMax; seed++) {
            Optional<Difference> found = runner.run(StepGenerator.generate(seed, kinds), statistics);
            if (found.isPresent()) {
                String shrunk = "Seed " + seed + ": "
                        + Shrinker.shrink(found.get(), fewer -> runner.run(fewer, new RunStatistics()));
                differences.add(shrunk);
                System.out.println(shrunk);
            }
            if (seed % SEEDS_PER_REPORT == 0)
                System.out.println(differences.size() + " differences in " + statistics.steps() + " steps");
        }

        System.out.println(
                "Seeds " + first + " to " + (seed - 1) + ": " + differences.size() + " differences in " + statistics);
        assertThat(differences).isEmpty();
        assertThat(statistics.steps()).isGreaterThanOrEqualTo(steps);
    }

    static Stream<Arguments> namedSequences() throws IOException {
        String given = System.getProperty("attune.model.script");
        if (given != null) return Stream.of(Arguments.of("attune.model.script", given));
        try (InputStream file = Objects.requireNonNull(KeyModelTest.class.getResourceAsStream("sequences.txt"))) {
            return Stream.of(new String(file.readAllBytes(), StandardCharsets.UTF_8)
                            .strip()
                            .split("\n\n", -1))
                    .map(block -> Arguments.of((Object[]) block.split("\n", 2)));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("namedSequences")
    void namedSequence_matchesTheModel(String name, String script) {
        List<Step> steps = Step.parseAll(script);
        RunStatistics statistics = new RunStatistics();

        assertThat(runner.run(steps, statistics)).as(name).isEmpty();
        assertThat(statistics.steps()).as("steps that were not skipped").isEqualTo(steps.size());
    }
}
