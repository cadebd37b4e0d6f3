package dev.attune.workflows.retries;

import dev.attune.config.audit.AuditRecord;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.RequestMarker;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Deletes the markers of old requests. The leader runs this. Blocks. */
public final class ExpiredRequestIds {
    private static final Duration RETENTION = Duration.ofHours(1);
    // The store takes at most 128 operations in one transaction.
    private static final int BATCH = 128;

    private final KeyspaceClient store;
    private final Clock clock;

    public ExpiredRequestIds(KeyspaceClient store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Deletes those whose write is older than an hour. */
    public void delete() {
        long beforeMillis = clock.millis() - RETENTION.toMillis();
        List<Operation> due = new ArrayList<>();
        store.each(RequestMarker.all(), Integer.MAX_VALUE, ReadLevel.LINEARIZABLE, stored -> {
            if (AuditRecord.timeOf(RequestMarker.decode(stored).auditRecord()) < beforeMillis)
                due.add(Operation.Delete.of(stored.key()));
            if (due.size() == BATCH) flush(due);
        });
        if (!due.isEmpty()) flush(due);
    }

    private void flush(List<Operation> deletions) {
        store.run(new Operation.Txn(List.of(), List.copyOf(deletions), List.of()));
        deletions.clear();
    }
}
