package dev.attune.services.base.audit;

import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.AuditRecord;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Finds the audit records that are not in the chain yet.
 *
 * <p>They share their key range with the records of all pages. The keys are ordered by time, so the pending ones are usually the last. But a record
 * is dated before its commit, and by the clock of any node. The search therefore counts how many there must be, and goes back until it has them
 * all. Not thread-safe; blocks.
 */
final class PendingRecords {
    private static final int KEYS_AT_ONCE = 3_000;
    private static final long FIRST_STEP_MILLIS = 100;
    private static final int STEP_FACTOR = 4;

    private final KeyspaceClient store;
    private final AuditLink.PagedPart chained;
    private final long revision;
    private final List<KeyValue> found = new ArrayList<>();

    private PendingRecords(KeyspaceClient store, AuditLink.PagedPart chained, long revision) {
        this.store = store;
        this.chained = chained;
        this.revision = revision;
    }

    /**
     * Returns the keys of the records that follow a head, in the order of the chain.
     *
     * @param level must not be older than the head
     */
    static List<Bytes> listAfter(KeyspaceClient store, AuditLink.Head head, ReadLevel level) {
        // Only in its newest state can the store count keys without visiting them.
        KeyspaceClient.Done now = store.readTogether(
                List.of(
                        Operation.Range.of(AuditRecord.range()).withView(Operation.View.COUNT_ONLY),
                        Operation.Range.of(KeyRange.key(AuditLink.Head.removedKey()))),
                level);
        long count = ((OperationResult.Range) now.results().get(0)).count();
        long removed = AuditLink.Head.read(
                        ((OperationResult.Range) now.results().get(1))
                                .keyValues().stream().findFirst())
                .number();
        AuditLink.PagedPart chained =
                Objects.requireNonNullElse(head.paged(), new AuditLink.PagedPart(head.number(), 0, ""));
        long retained = Math.max(0, head.number() - Math.max(removed, chained.after()));
        return new PendingRecords(store, chained, now.revision()).search(count - retained);
    }

    private List<Bytes> search(long expected) {
        long millis = chained.id().isEmpty() ? 0 : AuditRecord.timeOf(chained.id());
        long stepMillis = FIRST_STEP_MILLIS;
        Bytes end = AuditRecord.range().end();
        do {
            millis -= stepMillis;
            stepMillis *= STEP_FACTOR;
            Bytes start = AuditRecord.rangeSince(millis).start();
            collect(new KeyRange(start, end));
            end = start;
        } while (found.size() < expected && millis > 0);
        found.sort(Comparator.comparingLong(KeyValue::createRevision).thenComparing(KeyValue::key));
        return found.stream().map(KeyValue::key).toList();
    }

    private void collect(KeyRange range) {
        // A record that is newer than the count must not take the place of one that is still missing.
        Operation.Filter counted = new Operation.Filter(0, 0, chained.revision(), revision);
        Bytes last = AuditRecord.key(chained.id());
        KeyRange rest = range;
        while (true) {
            Operation.Range read =
                    new Operation.Range(rest, KEYS_AT_ONCE, 0, Operation.Sort.NONE, Operation.View.KEYS_ONLY, counted);
            List<KeyValue> keys = store.found(read, ReadLevel.atLeast(revision)).keyValues();
            for (KeyValue each : keys)
                if (each.createRevision() > chained.revision() || each.key().compareTo(last) > 0) found.add(each);
            if (keys.size() < KEYS_AT_ONCE) return;
            rest = new KeyRange(keys.get(KEYS_AT_ONCE - 1).key().concat(Bytes.wrap(new byte[1])), range.end());
        }
    }
}
