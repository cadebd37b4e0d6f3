package dev.attune.services.base.audit;

import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.AuditRecord;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.StoreView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the audit log backwards, one transaction at a time, including the records that are not in the chain yet. It writes nothing and checks no
 * permissions. Not thread-safe; blocks.
 */
public final class AuditScanner {
    private static final int BATCH = 100;
    // A record is dated before its transaction commits, and by the clock of any node.
    private static final long DISORDER_MILLIS = 300_000;
    // The ids of records have 15 digits for the time.
    private static final long LATEST_MILLIS = 999_999_999_999_999L;

    private final StoreView view;
    private final long beforeRevision;
    private final long sinceMillis;
    private final String text;
    private final long first;
    private final NavigableMap<Long, List<AuditRecord>> pending = new TreeMap<>();
    private long end;
    private long oldestRevision = Long.MAX_VALUE;
    private long oldestMillis;
    private int scanned;
    private boolean passedStart;
    // Null to read every link.
    private AuditIndex.@Nullable Reader index;
    private int[] labels = {};

    /** The matching audit records of one transaction, in the order of their creation. */
    public record Commit(long revision, List<AuditRecord> records) {}

    /**
     * @param sinceMillis the scan ends soon after it has passed this time
     * @param text only records that contain this ASCII text are decoded
     */
    public AuditScanner(StoreView view, long beforeRevision, long sinceMillis, String text) {
        this.view = view;
        this.beforeRevision = beforeRevision;
        this.sinceMillis = sinceMillis;
        this.text = text;
        this.first = AuditLink.Head.read(view.get(AuditLink.Head.removedKey())).number() + 1;
        AuditLink.Head head = AuditLink.Head.read(view.get(AuditLink.Head.key()));
        this.end = beforeRevision > view.revision() ? head.number() + 1 : findEnd(head.number() + 1);
        for (KeyValue each : readUnchained(head))
            if (matches(each)) add(each.createRevision(), AuditRecord.decode(each.value()));
    }

    /** Makes the scan skip most transactions in which no record has one of these labels. Call it before {@link #next}. */
    public AuditScanner select(AuditIndex from, Set<String> wanted) {
        index = from.open(view);
        labels = AuditSegment.hash(wanted);
        return this;
    }

    private List<KeyValue> readUnchained(AuditLink.Head head) {
        // Until a compaction, a read of the whole range would pass over every record that was copied and deleted.
        KeyRange wanted = AuditRecord.rangeSince(Math.min(sinceMillis, LATEST_MILLIS) - DISORDER_MILLIS);
        if (head.paged() == null) return view.range(wanted);
        List<Bytes> keys = PendingRecords.listAfter(view.store(), head, view.level()).stream()
                .filter(wanted::contains)
                .toList();
        List<KeyValue> records = new ArrayList<>();
        for (KeyValue each : view.getAll(keys)) if (each != null) records.add(each);
        return records;
    }

    /** Returns the number of the first link that is not before the revision. */
    private long findEnd(long max) {
        long low = first;
        long high = max;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (StoredLink.read(view, middle, middle + 1).stream()
                    .allMatch(each -> each.decode().revision() < beforeRevision)) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    /** Returns the next older transaction; empty at the end, or once this many records have been scanned in all. */
    public Optional<Commit> next(int scannedMax) {
        while (hasOlderLinks() && (pending.isEmpty() || pending.lastKey() <= oldestRevision)) {
            if (scanned + (index == null ? 0 : index.countIndexed()) >= scannedMax) return Optional.empty();
            if (index == null) readBatch();
            else readSelected(index);
        }
        return Optional.ofNullable(pending.pollLastEntry())
                .map(newest -> new Commit(
                        newest.getKey(),
                        newest.getValue().stream()
                                .sorted(Comparator.comparing(AuditRecord::id))
                                .toList()));
    }

    /** Returns the revision before which another scan continues this one; 0 at the end. */
    public long findContinuation() {
        long unread = hasOlderLinks() ? oldestRevision + 1 : 0;
        return pending.isEmpty() ? unread : Math.max(unread, pending.lastKey() + 1);
    }

    /** Returns the time of the oldest record if the scan has reached it, and retention has removed wanted ones; otherwise 0. */
    public long findRetentionLimit() {
        return first > 1 && end <= first && oldestMillis > sinceMillis ? oldestMillis : 0;
    }

    private boolean hasOlderLinks() {
        return end > first && !passedStart;
    }

    /** Reads the next selected transaction of the current segment, or skips the rest of that segment. */
    private void readSelected(AuditIndex.Reader reader) {
        AuditSegment segment = reader.read(end - 1);
        // The chain can end in the middle of a transaction.
        long hit = pending.containsKey(segment.revision(end - 1)) ? end - 1 : segment.findLast(labels, end - 1);
        end = Math.max(first, Math.max(hit, AuditSegment.findStart(end - 1)));
        passedStart = segment.endsBefore(sinceMillis - DISORDER_MILLIS);
        if (segment.revision(end) == 0) return;
        oldestRevision = segment.revision(end);
        oldestMillis = segment.timeMillis(end);
        if (hit < first || oldestMillis < sinceMillis - DISORDER_MILLIS) return;
        long to = hit + 1;
        while (reader.readRevision(to) == oldestRevision) to++;
        while (reader.readRevision(end - 1) == oldestRevision) end--;
        for (long from = end; from < to; from += BATCH)
            addMatching(StoredLink.read(view, from, Math.min(to, from + BATCH)));
    }

    private void addMatching(List<StoredLink> links) {
        scanned += links.size();
        for (StoredLink each : links) {
            if (!matches(each.stored())) continue;
            AuditLink link = each.decode();
            add(link.revision(), link.record());
        }
    }

    private void readBatch() {
        long from = Math.max(first, end - BATCH);
        List<StoredLink> links = StoredLink.read(view, from, end);
        end = from;
        if (links.isEmpty()) return;
        addMatching(links);
        AuditLink oldest = links.get(0).decode();
        oldestRevision = oldest.revision();
        oldestMillis = oldest.record().timeMillis();
        passedStart = oldestMillis < sinceMillis - DISORDER_MILLIS;
    }

    private boolean matches(KeyValue stored) {
        return new String(stored.value().unsafeArray(), StandardCharsets.ISO_8859_1).contains(text);
    }

    private void add(long revision, AuditRecord record) {
        if (revision < beforeRevision)
            pending.computeIfAbsent(revision, absent -> new ArrayList<>()).add(record);
    }
}
