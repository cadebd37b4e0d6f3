package dev.attune.services.base.audit;

import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.ChainPage;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Appends the records that are pending now to the audit chain. Not thread-safe; blocks. */
final class ChainAppender {
    private static final int RECORDS_AT_ONCE = 60;

    private final KeyspaceClient store;
    private AuditLink.Head head;
    private long headRevision;

    ChainAppender(KeyspaceClient store) {
        Optional<KeyValue> stored = store.one(AuditLink.Head.key(), ReadLevel.LINEARIZABLE);
        this.store = store;
        this.head = AuditLink.Head.read(stored);
        this.headRevision = stored.map(KeyValue::modRevision).orElse(0L);
    }

    /** Stops early if another member appends first. */
    void appendPending() {
        List<Bytes> pending = PendingRecords.listAfter(store, head, ReadLevel.STALE);
        for (int from = 0; from < pending.size(); from += RECORDS_AT_ONCE)
            if (!append(pending.subList(from, Math.min(from + RECORDS_AT_ONCE, pending.size())))) return;
    }

    private boolean append(List<Bytes> keys) {
        List<KeyValue> stored = new ArrayList<>();
        for (KeyValue each : store.keys(keys, ReadLevel.STALE)) {
            if (each == null) return false;
            stored.add(each);
        }

        List<Operation> writes = new ArrayList<>(addToPages(stored));
        writes.add(Operation.Put.of(AuditLink.Head.key(), head.encode()));
        Compare same = Compare.modRevisionIs(AuditLink.Head.key(), headRevision);
        KeyspaceClient.Done done = store.run(new Operation.Txn(List.of(same), writes, List.of()));
        if (!done.succeeded()) return false;
        headRevision = done.revision();
        WriteLog.logUnchecked(stored);
        return true;
    }

    private List<Operation> addToPages(List<KeyValue> records) {
        ChainPage page = readOpenPage();
        long after = head.paged() == null ? head.number() : head.paged().after();
        List<ChainPage.Entry> entries = new ArrayList<>();
        for (KeyValue each : records) {
            String id = AuditRecord.idOf(each.key());
            String hash = AuditLink.computeHash(head.hash(), head.number() + 1, each.createRevision(), each.value());
            entries.add(new ChainPage.Entry(id, hash));
            head = new AuditLink.Head(
                    head.number() + 1, hash, new AuditLink.PagedPart(after, each.createRevision(), id));
        }
        return page.append(entries);
    }

    private ChainPage readOpenPage() {
        return store.one(
                        ChainPage.key(head.number() + 1),
                        headRevision == 0 ? ReadLevel.STALE : ReadLevel.atLeast(headRevision))
                .map(each -> ChainPage.decode(each.value()))
                .orElseGet(() -> new ChainPage(head.number() + 1, head.hash(), List.of()));
    }
}
