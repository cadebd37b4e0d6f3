package dev.attune.services.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.record.Records;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SwitchedKeysStepTest {
    @AutoClose
    private final StoreKeyspace keyspace = StoreKeyspace.onCallingThreads();

    private final KeyspaceClient store = new KeyspaceClient(keyspace);

    @BeforeEach
    void switchOff() {
        FileServices files = FileServices.create(keyspace, Clock.systemUTC());
        for (String environment : List.of("prod", "test"))
            for (String text : List.of(
                    "cache=true\ndebug=false\nsale=on",
                    "cache=False\ndebug=false\nsale=on",
                    "cache=true\ndebug=false\nsale=off"))
                files.publisher()
                        .publish(
                                Callers.administrator("ada"),
                                new Coordinate(environment, "orders", "default", "app.properties"),
                                Bytes.utf8(text),
                                WriteOptions.because(""));
        write(Operation.Put.of(
                EnvironmentSettings.key("prod"),
                Bytes.utf8("{\"approvals\":0,\"delivery\":{\"voteSeconds\":2,\"protect\":true}}")));
    }

    @Test
    void keysThatWereSwitchedOff_areNamedOnce_inProtectedEnvironments() {
        assertThat(migrate()).singleElement().satisfies(note -> {
            assertThat(note.what()).contains("prod/orders").endsWith(": cache, sale");
            assertThat(note.next())
                    .endsWith(
                            "attune environment settings prod --untested-key 'orders:cache' --untested-key 'orders:sale'");
            write(Operation.Delete.of(note.key()));
        });

        assertThat(migrate()).isEmpty();
    }

    @Test
    void newCluster_getsNoNote() {
        write(SwitchedKeysStep.markDone());

        assertThat(migrate()).isEmpty();
    }

    private List<UpgradeNote> migrate() {
        write(StoredLevel.put(StoredLevel.MIGRATED));
        new MigrationRunner(store, new Audit(Clock.systemUTC()), List.of()).run();
        return store.range(UpgradeNote.ALL, ReadLevel.STALE).stream()
                .map(each -> Records.read(each.value(), UpgradeNote.class))
                .toList();
    }

    private void write(Operation operation) {
        store.run(new Operation.Txn(List.of(), List.of(operation), List.of()));
    }
}
