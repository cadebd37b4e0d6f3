package dev.attune.services.node.upgrade;

import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.secrets.SecretKeyIndex;
import java.util.List;
import java.util.Set;

/** Adds the secrets that earlier versions have stored to the {@link SecretKeyIndex}. */
final class SecretIndexStep implements MigrationStep {
    private static final Bytes DONE = SystemKeys.of("cluster/secrets-indexed");

    @Override
    public void run(Migration migration) {
        KeyspaceClient store = migration.store();
        if (store.one(DONE, ReadLevel.LINEARIZABLE).isPresent()) return;
        List<Coordinate> applications = new Transactions(store)
                .read(ReadLevel.LINEARIZABLE, view -> ImportGraph.listApplications(view, FileKeys.all()));
        if (applications.isEmpty()) return;
        for (Coordinate each : applications)
            store.each(
                    FileKeys.pointers(each.environment(), each.application()),
                    Integer.MAX_VALUE,
                    ReadLevel.STALE,
                    pointer -> index(store, pointer));
        store.run(new Operation.Txn(List.of(), List.of(Operation.Put.of(DONE, Bytes.EMPTY)), List.of()));
    }

    private static void index(KeyspaceClient store, KeyValue pointer) {
        Coordinate file = FileKeys.parse(pointer.key()).file();
        Set<String> fields = store.one(
                        FileKeys.release(file, Pointer.decode(pointer).stable()), ReadLevel.STALE)
                .map(StoredRelease::decode)
                .filter(each -> SecretSyntax.mayHaveEncrypted(each.release().text()))
                .map(each -> SecretKeyIndex.listFields(Document.storedOrBinary(
                        file.file(),
                        each.formatOf(file.file()),
                        each.release().text(),
                        NodeLimits.parsing().forDelivery())))
                .orElse(Set.of());
        // A concurrent write brings the entry up to date itself.
        if (!fields.isEmpty())
            store.run(new Operation.Txn(
                    List.of(Compare.modRevisionIs(pointer.key(), pointer.modRevision())),
                    List.of(SecretKeyIndex.put(file, fields)),
                    List.of()));
    }
}
