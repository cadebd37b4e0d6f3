package dev.attune.services.base.audit;

import dev.attune.config.audit.AuditLink;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finds links of the audit chain by time and by label. It is derived from the chain and exists only in this node's memory, so it covers the records of
 * any version. A reader indexes the segments that it lacks. Thread-safe; blocks.
 */
public final class AuditIndex {
    private static final int BATCH = 64;
    private static final int LINKS_PER_ROUND = 20_000;
    private static final int BUSY_LINKS_PER_ROUND = 500;

    private final Labeler labeler;
    private final ConcurrentSkipListMap<Long, AuditSegment> segments = new ConcurrentSkipListMap<>();
    private final AtomicLong lastRoundEnd = new AtomicLong(Long.MAX_VALUE);

    /** Selects the labels by which a link is found. Any reader of the index may call it, and fails if it does. */
    @FunctionalInterface
    public interface Labeler {
        Set<String> listLabels(StoreView view, AuditLink link);
    }

    public AuditIndex(Labeler labeler) {
        this.labeler = labeler;
    }

    /** Indexes some of the missing segments, newest first, so that no request has to. It skips a round during a burst of writes. */
    public void runRound(KeyspaceClient store) {
        new Transactions(store).read(ReadLevel.STALE, view -> {
            Reader reader = new Reader(view);
            segments.headMap(AuditSegment.findStart(reader.first)).clear();
            if (reader.end - lastRoundEnd.getAndSet(reader.end) > BUSY_LINKS_PER_ROUND) return 0;
            for (long last = AuditSegment.findStart(reader.end) - 1;
                    last >= reader.first && reader.indexed < LINKS_PER_ROUND;
                    last -= AuditSegment.LINKS) reader.read(last);
            return reader.indexed;
        });
    }

    Reader open(StoreView view) {
        return new Reader(view);
    }

    /** The index of the chain in one view. Not thread-safe. */
    final class Reader {
        private final StoreView view;
        private final long first;
        private final long end;
        private int indexed;

        private Reader(StoreView view) {
            this.view = view;
            this.first =
                    AuditLink.Head.read(view.get(AuditLink.Head.removedKey())).number() + 1;
            this.end = AuditLink.Head.read(view.get(AuditLink.Head.key())).number() + 1;
        }

        /** Returns the number of the oldest retained link. */
        long first() {
            return first;
        }

        /** Returns the number that follows the newest link. */
        long end() {
            return end;
        }

        /** Returns the number of links that this reader had to index. */
        int countIndexed() {
            return indexed;
        }

        /** Returns the revision of a link; 0 if the chain does not have it. */
        long readRevision(long number) {
            return number < first || number >= end ? 0 : read(number).revision(number);
        }

        /** Returns the segment of a link of the chain. */
        AuditSegment read(long number) {
            long start = AuditSegment.findStart(number);
            AuditSegment segment = segments.get(start);
            if (segment != null && segment.end() > number) return segment;
            long wanted = Math.min(end, start + AuditSegment.LINKS);
            // A segment that has filled up is labeled again, because more is known about its writes by then.
            if (segment == null || wanted == start + AuditSegment.LINKS) segment = new AuditSegment(start);
            while (segment.end() < wanted) {
                long to = Math.min(wanted, segment.end() + BATCH);
                List<AuditLink> links = StoredLink.read(view, segment.end(), to).stream()
                        .map(StoredLink::decode)
                        .toList();
                segment = segment.extend(to, links, link -> labeler.listLabels(view, link));
                indexed += links.size();
            }
            segments.merge(start, segment, (one, other) -> one.end() > other.end() ? one : other);
            return segment;
        }
    }
}
