package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.RunScope;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random {@link ProtectedSequence}s.
 *
 * <p>{@code attune.model.sequences} sets their number.
 */
@Tag("full")
class ProtectionModelTest {
    @Test
    void ordinaryWrites_stayOnOneCanaryUntilTheirVerdict_andRepairsSkipIt(@TempDir Path directory) throws Exception {
        long first = Long.getLong("attune.seed", 1);
        int sequences = Integer.getInteger("attune.model.sequences", RunScope.choose(6, 30));
        List<String> failures = new ArrayList<>();
        Map<String, Integer> counts = new TreeMap<>();
        SourceFolder source = new SourceFolder(directory);
        try (SequenceRunner runner = new SequenceRunner(directory)) {
            for (long seed = first; seed < first + sequences; seed++) {
                InMemoryNode node = runner.createProtectingNode();
                source.reset(node, false);
                ProtectedSequence sequence = new ProtectedSequence(seed, node, source);
                try {
                    sequence.run(event -> counts.merge(event, 1, Integer::sum));
                } catch (AssertionError | IllegalStateException e) {
                    failures.add("Seed " + seed + ": " + sequence + ": "
                            + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
                }
            }
        }
        System.out.println(
                failures.size() + " of " + sequences + " sequences from seed " + first + " failed: " + counts);
        assertThat(failures).isEmpty();
        assertThat(counts).containsKeys("staged", "waited", "passed", "failed", "merged", "replaced", "doubted");
    }
}
