package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.RunScope;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random {@link GatewayIncident}s.
 *
 * <p>{@code attune.model.incidents} sets their number.
 */
@Tag("full")
class StoppedEditModelTest {
    @Test
    void stoppedEdit_reachesNoInstanceWithoutAnOverride_andRepairsDo(@TempDir Path directory) throws Exception {
        long first = Long.getLong("attune.seed", 1);
        int incidents = Integer.getInteger("attune.model.incidents", RunScope.choose(20, 60));
        List<String> failures = new ArrayList<>();
        int steps = 0;
        SourceFolder source = new SourceFolder(directory);
        try (SequenceRunner runner = new SequenceRunner(directory)) {
            for (long seed = first; seed < first + incidents; seed++) {
                InMemoryNode node = runner.createNode();
                source.reset(node, false);
                try {
                    steps += new GatewayIncident(seed, node, source).run();
                } catch (AssertionError | IllegalStateException e) {
                    failures.add("Seed " + seed + ": "
                            + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
                }
            }
        }
        System.out.println(failures.size() + " of " + incidents + " incidents from seed " + first
                + " failed; the others had " + steps + " steps");
        assertThat(failures).isEmpty();
    }
}
