package dev.attune.services.write.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.write.DryRuns;
import dev.attune.services.write.FileWriter;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.publish.FileServices;
import java.time.Clock;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BatchPlannerTest {
    @Test
    void referencedValues_countTowardsTheSizeOfAChange() {
        try (StoreKeyspace keyspace = new StoreKeyspace()) {
            FileServices writes = FileServices.create(keyspace, Clock.systemUTC());
            ReleaseMetadata metadata = new ReleaseMetadata("ada", "", 0, ReleaseMetadata.ANY_BASE);
            new FileWriter(writes.pipeline())
                    .write(
                            new FileEdit.Put(
                                    locate("base"),
                                    0,
                                    Bytes.utf8("v=" + "x".repeat(1_000) + "\nw=" + "${v}".repeat(1_000))),
                            metadata,
                            List.of(),
                            null);
            List<FileEdit> items = IntStream.range(0, 20)
                    .<FileEdit>mapToObj(i -> new FileEdit.Put(locate("f" + i), 0, Bytes.utf8("k=${base.properties#w}")))
                    .toList();

            assertThatThrownBy(
                            () -> new DryRuns(writes.pipeline()).checkDraft(new Batch(items, metadata, Clearance.FULL)))
                    .hasMessageContaining("all that is written at once");
        }
    }

    private static Coordinate locate(String name) {
        return new Coordinate("prod", "a", "default", name + ".properties");
    }
}
