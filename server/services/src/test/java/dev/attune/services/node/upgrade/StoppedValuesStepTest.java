package dev.attune.services.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.config.format.Format;
import dev.attune.config.record.Records;
import dev.attune.config.release.FileKeys;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.stops.EditProtection;
import dev.attune.services.write.stops.SecretAliases;
import dev.attune.services.write.stops.StoppedWrite;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class StoppedValuesStepTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "conf/app.properties");
    private static final Principal ADA = Callers.administrator("ada");
    private static final Bytes OLD_KEY = SystemKeys.of("stopped/" + FILE);
    private static final String GOOD = "size=1\n";

    @AutoClose
    private final StoreKeyspace keyspace = StoreKeyspace.onCallingThreads();

    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final Audit audit = new Audit(Clock.systemUTC());

    @BeforeEach
    void publish() {
        FileServices files = FileServices.create(keyspace, Clock.systemUTC());
        for (String each : List.of(GOOD, "size=9\n", GOOD))
            files.publisher().publish(ADA, FILE, Bytes.utf8(each), WriteOptions.because(""));
    }

    @Test
    void stoppedValue_stillRefusesItsSource_andASecondRunWritesNothing() {
        storeStop(2);

        migrate();
        long revision = keyspace.revision();
        migrate();

        assertThat(keyspace.revision()).isEqualTo(revision);
        assertThat(store.one(OLD_KEY, ReadLevel.STALE)).isEmpty();
        assertThatThrownBy(() -> check("size=9\nlog=debug\n"))
                .hasMessageContaining("the stopped value of size from rollout 7, \"aborted by ada\"");
        check("size=2\n");
        assertThat(store.range(UpgradeNote.ALL, ReadLevel.STALE)).isEmpty();
    }

    @Test
    void stoppedDeletion_refusesOnlyADeletion() {
        storeStop(0);

        migrate();

        assertThatThrownBy(() -> check(null)).hasMessageContaining("from rollout 7");
        check("size=2\n");
    }

    @Test
    void stopWithBothRecords_keepsTheNewerOne() {
        write(StoppedWrite.ofRollout(new FileMove(FILE, 1, 2), 7, "more errors").store());
        List<KeyValue> recorded = store.range(StoppedWrite.of(FILE), ReadLevel.STALE);
        storeStop(2);

        migrate();

        assertThat(store.range(StoppedWrite.of(FILE), ReadLevel.STALE)).isEqualTo(recorded);
        assertThat(store.one(OLD_KEY, ReadLevel.STALE)).isEmpty();
    }

    @Test
    void prunedRelease_isReported_andItsFileNeedsAnOverride() {
        storeStop(2);
        write(Operation.Delete.of(FileKeys.release(FILE, 2)));

        migrate();

        assertThat(store.range(UpgradeNote.ALL, ReadLevel.STALE))
                .map(each -> Records.read(each.value(), UpgradeNote.class))
                .singleElement()
                .satisfies(note -> assertThat(note.what()).contains(FILE.toString()))
                .satisfies(note -> assertThat(note.next()).contains("--undo-rollback " + FILE.file()));
        assertThatThrownBy(() -> check("size=9\n")).hasMessageContaining("cannot be compared");
        check("size=9\n", FILE.file());
    }

    @Test
    void clusterThatWasRaisedToLevel6_isConvertedToo() {
        storeStop(2);
        write(Operation.Put.of(SystemKeys.of("cluster/level"), Bytes.utf8("6")));

        new MigrationRunner(store, audit, List.of()).run();

        assertThatThrownBy(() -> check("size=9\n")).hasMessageContaining("the stopped value of size");
    }

    private void storeStop(long release) {
        String record = "{\"stops\":[{\"rollout\":7,\"release\":" + release
                + ",\"reason\":\"aborted by ada\",\"digests\":{\"size\":\"0123456789abcdef\"}}]}";
        write(Operation.Put.of(OLD_KEY, Bytes.utf8(record)));
    }

    private void write(Operation operation) {
        store.run(new Operation.Txn(List.of(), List.of(operation), List.of()));
    }

    private void migrate() {
        new StoppedValuesStep().run(new Migration(store, audit, 5));
    }

    private void check(@Nullable String source, String... overrides) {
        var write = new EditProtection.Candidate(
                FILE,
                Format.PROPERTIES,
                Bytes.utf8(GOOD),
                source == null ? null : Bytes.utf8(source),
                SecretAliases.NONE);
        new EditProtection(store, FILE.environment(), ReadLevel.LINEARIZABLE, ADA.rights())
                .check(write, List.of(overrides));
    }
}
