package dev.attune.services.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A canary rule of an earlier version, which has stored no keys and has missed a write. */
final class RuleWithoutKeysTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "app.properties");
    private static final Principal ADA = Callers.administrator("ada");

    @AutoClose
    private final StoreKeyspace keyspace = StoreKeyspace.onCallingThreads();

    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final FileServices files = FileServices.create(keyspace, Clock.systemUTC());

    @Test
    void laterWrite_reachesTheRule_whichKeepsTheValueThatItHad() {
        files.publisher().publish(ADA, FILE, Bytes.utf8("banner=off\nsize=2\nlog=info\n"), WriteOptions.because(""));
        Audience audience = new Audience(Set.of(), List.of(), Map.of(), 1_000);
        new FileWriter(files.pipeline())
                .write(
                        new FileEdit.PutCanary(
                                FILE,
                                ReleaseMetadata.ANY_BASE,
                                new GrayDraft("trial", audience, -1, "salt"),
                                Bytes.utf8("banner=on\nsize=1\nlog=info\n"),
                                null,
                                null),
                        new ReleaseMetadata("ada", "", 1, ReleaseMetadata.ANY_BASE),
                        List.of(),
                        null);
        StoredRelease withoutKeys = new StoredRelease(readRule().release(), Map.of(), false, true);
        store.run(new Operation.Txn(
                List.of(), List.of(Operation.Put.of(FileKeys.release(FILE, 2), withoutKeys.encode())), List.of()));

        files.publisher().set(ADA, FILE, "log", "debug", WriteOptions.because(""));

        assertThat(readRule().release().text().toUtf8()).isEqualTo("banner=on\nsize=1\nlog=debug\n");
    }

    private StoredRelease readRule() {
        Pointer pointer = Pointer.decode(
                store.one(FileKeys.pointer(FILE), ReadLevel.STALE).orElseThrow());
        long number = pointer.gray().get(0).release();
        return StoredRelease.decode(
                store.one(FileKeys.release(FILE, number), ReadLevel.STALE).orElseThrow());
    }
}
