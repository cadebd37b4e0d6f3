package dev.attune.services.base.audit;

import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.AuditRecord;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.List;

/** Writes the audit chain as earlier versions stored it: each record is copied into a link of its own. */
final class CopiedLinks {
    private CopiedLinks() {}

    static void appendPending(KeyspaceClient store) {
        AuditLink.Head head = AuditLink.Head.read(store.one(AuditLink.Head.key(), ReadLevel.LINEARIZABLE));
        for (Bytes key : PendingRecords.listAfter(store, head, ReadLevel.LINEARIZABLE)) {
            KeyValue stored = store.one(key, ReadLevel.LINEARIZABLE).orElseThrow();
            AuditLink link = AuditLink.after(
                    head.hash(), head.number() + 1, stored.createRevision(), AuditRecord.decode(stored.value()));
            head = new AuditLink.Head(link.number(), link.hash());
            List<Operation> writes = List.of(
                    Operation.Put.of(link.key(), link.encode()),
                    Operation.Delete.of(key),
                    Operation.Put.of(AuditLink.Head.key(), head.encode()));
            store.run(new Operation.Txn(List.of(), writes, List.of()));
        }
    }
}
