package dev.attune.services.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.LayerFacts;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.secrets.SecretKeyIndex;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class SecretIndexStepTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "conf/app.properties");
    private static final Bytes UNSET = Bytes.utf8("pay.apiKey={sealed:1.k1.orders~" + "A".repeat(118) + "}\nsize=1\n");

    @AutoClose
    private final StoreKeyspace keyspace = StoreKeyspace.onCallingThreads();

    private final KeyspaceClient store = new KeyspaceClient(keyspace);

    @Test
    void secretOfAnEarlierVersion_isIndexedOnce_andStillDeliveredEmpty() {
        Release release = new Release(
                1, ReleaseKind.NORMAL, "ada", "", 1, 1, 0, Digests.sha256(UNSET), Digests.md5(UNSET), UNSET);
        StoredRelease old =
                new StoredRelease(release, Map.of(), false, false, null, false, LayerFacts.NONE, null, false, null);
        store.run(new Operation.Txn(
                List.of(),
                List.of(
                        Operation.Put.of(FileKeys.release(FILE, 1), old.encode()),
                        Operation.Put.of(
                                FileKeys.pointer(FILE), new Pointer(1, 1, release.sha256(), "ada", 1, 1).encode())),
                List.of()));
        Migration migration = new Migration(store, new Audit(Clock.systemUTC()), StoredLevel.MIGRATED);

        new SecretIndexStep().run(migration);
        long revision = keyspace.revision();
        new SecretIndexStep().run(migration);

        assertThat(keyspace.revision()).isEqualTo(revision);
        Map<Coordinate, Set<String>> index =
                new Transactions(store).read(ReadLevel.STALE, view -> SecretKeyIndex.read(view, "prod", "orders"));
        assertThat(index).isEqualTo(Map.of(FILE, Set.of("payapikey")));
        StoredRelease stored = StoredRelease.decode(
                store.one(FileKeys.release(FILE, 1), ReadLevel.STALE).orElseThrow());
        assertThat(stored.toDelivered(FILE.file(), NodeLimits.parsing())
                        .release()
                        .text())
                .isEqualTo(UNSET);
    }
}
