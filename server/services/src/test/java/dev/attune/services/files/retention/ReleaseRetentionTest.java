package dev.attune.services.files.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.release.FileKeys;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReleaseRetentionTest {
    @Test
    void filesOnEveryPageOfKeys_loseTheirOldReleases() {
        Clock clock = Clock.systemUTC();
        try (StoreKeyspace store = new StoreKeyspace()) {
            FileServices files = FileServices.create(store, clock);
            for (String application : List.of("first", "last"))
                for (int i = 0; i < 3; i++)
                    files.publisher()
                            .publish(
                                    Callers.administrator("ada"),
                                    locate(application),
                                    Bytes.utf8("v" + i),
                                    WriteOptions.because(""));
            List<Operation> writes = new ArrayList<>();
            writes.add(Operation.Put.of(
                    EnvironmentSettings.key("prod"), new EnvironmentSettings(0, List.of(), 1, 0).encode()));
            for (int i = 1; i <= 6_000; i++)
                writes.add(Operation.Put.of(FileKeys.release(locate("gap"), i), Bytes.EMPTY));
            KeyspaceClient reads = new KeyspaceClient(store);
            reads.run(new Operation.Txn(List.of(), writes, List.of()));

            assertThat(new ReleaseRetention(reads, new Audit(clock), clock, new RolloutIndexCache(reads))
                            .run("prod", null, Long.MAX_VALUE)
                            .removed())
                    .isEqualTo(4);
        }
    }

    private static Coordinate locate(String application) {
        return new Coordinate("prod", application, "default", "a.txt");
    }
}
