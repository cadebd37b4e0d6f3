package dev.attune.services.files.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.keyspace.RacingKeyspace;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.store.Command;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The schema of an importing file holds when writes overlap, and when an overlay is deleted. */
final class ImportSchemaCheckerTest {
    private static final Principal ADA = Callers.administrator("ada");
    private static final WriteOptions WHY = WriteOptions.because("");
    private static final String IMPORT = "attune.import=base.properties\n";
    private static final String VIOLATION = "own.properties does not match its schema";

    private final AtomicInteger reads = new AtomicInteger();
    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final FileServices files = FileServices.create(keyspace, Clock.systemUTC());

    @BeforeEach
    void attachSchema() {
        put(files, "default", "base.properties", "max=1");
        put(files, "default", "own.properties", IMPORT + "max=2");
        put(files, "default", "s.json", "{\"properties\": {\"max\": {\"type\": \"integer\", \"maximum\": 10}}}");
        keyspace.write(new Command.Mutate(
                        null,
                        Operation.Put.of(
                                FileSettings.key("prod", "a", "own.properties"),
                                new FileSettings(false, "", List.of(), "s.json").encode())))
                .join();
    }

    @AfterEach
    void close() {
        keyspace.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "east"})
    void releaseThatTheCheckDidNotSee_causesAnotherCheck(String cluster) {
        FileServices overtaken = FileServices.create(
                new RacingKeyspace(keyspace, () -> put(files, cluster, "own.properties", IMPORT)), Clock.systemUTC());

        assertThatThrownBy(() -> put(overtaken, "default", "base.properties", "max=99"))
                .hasMessageContainingAll(VIOLATION, cluster);
    }

    @Test
    void deletedOverlay_mustNotUncoverAViolation() {
        put(files, "east", "base.properties", "max=3");
        put(files, "east", "own.properties", IMPORT);
        put(files, "default", "base.properties", "max=99");

        assertThatThrownBy(() -> deleteOverlay("base.properties")).hasMessageContainingAll(VIOLATION, "east");
        deleteOverlay("own.properties");
        deleteOverlay("base.properties");
    }

    @Test
    void overlaysOfUnrelatedFiles_causeNoChecks() {
        for (int i = 0; i < 100; i++) put(files, "c" + i, "other.properties", "a=1");

        put(
                FileServices.create(new RacingKeyspace(keyspace, () -> {}, reads), Clock.systemUTC()),
                "default",
                "base.properties",
                "max=3");

        assertThat(reads).hasValueLessThan(100);
    }

    private void deleteOverlay(String name) {
        files.publisher().delete(ADA, new Coordinate("prod", "a", "east", name), false, WHY);
    }

    private static void put(FileServices service, String cluster, String name, String text) {
        service.publisher().publish(ADA, new Coordinate("prod", "a", cluster, name), Bytes.utf8(text), WHY);
    }
}
