package dev.attune.store;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.store.RecentRevisions.RevisionChanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads past events for one step of the hub, in pieces of limited size. Watchers at the same revision share the pieces
 * and their messages within the step, so a fleet that reconnects together costs one read.
 */
final class WatchHistory {
    private static final int PIECE_CHANGES_MAX = 1024;
    private static final long PIECE_BYTES_MAX = 1 << 20;
    // So many bytes count as much work as one change, which limits what one step holds.
    private static final int BYTES_PER_CHANGE = 1 << 10;

    /** A revision with more than this in changes, or in previous values for a view, is read as a {@link LargeRevision}. */
    static final long REVISION_BYTES_MAX = 9 << 19;

    private final Store store;
    private final long upTo;
    private final TreeMap<Long, Piece> pieces = new TreeMap<>();
    private final Map<WatchView, Backlog> backlogs = new HashMap<>();
    private int examined;

    /** Reads up to and including revision {@code upTo}. */
    WatchHistory(Store store, long upTo) {
        this.store = store;
        this.upTo = upTo;
    }

    /** Returns the number of changes examined so far. */
    int examined() {
        return examined;
    }

    /** Returns the view's events from {@code revision} on, as far as one piece reaches. */
    Backlog backlog(WatchView view, long revision) {
        // A backlog that ends before it begins stands for a large revision.

        Backlog known = backlogs.get(view);
        if (known != null && known.from() <= revision && revision <= known.upTo()) return known;
        KeyRange range = view.key().range();
        Backlog made = range.isSingleKey() ? ofKey(view, range.start(), revision) : ofRange(view, revision);
        backlogs.put(view, made);
        return made;
    }

    /** Returns the event of a change, with the previous entry if that is requested. */
    static Event event(Versions versions, KeyValue change, boolean previous) {
        if (!previous) return new Event(change, null);
        boolean created = !change.isDeleted() && change.createRevision() == change.modRevision();
        long before = change.modRevision() - 1;
        KeyHistory history = created || before < versions.compacted() ? null : versions.history(change.key());
        return new Event(change, history == null ? null : versions.at(history, before));
    }

    private Backlog ofKey(WatchView view, Bytes key, long from) {
        Versions versions = store.versions();
        KeyHistory history = versions.history(key);
        List<RevisionChanges> found = new ArrayList<>();
        long end = upTo;
        if (history != null) {
            int entry = history.find(from - 1) + 1;
            long bytes = 0;
            int taken = 0;
            List<KeyValue> changes = new ArrayList<>();
            for (; entry < history.count() && history.revisionAt(entry) <= upTo; entry++) {
                long revision = history.revisionAt(entry);
                boolean another = !changes.isEmpty() && changes.get(0).modRevision() != revision;
                if (another) {
                    long complete = changes.get(0).modRevision();
                    found.add(new RevisionChanges(complete, changes));
                    changes = new ArrayList<>();
                    if (taken >= PIECE_CHANGES_MAX || bytes >= PIECE_BYTES_MAX) {
                        end = complete;
                        break;
                    }
                }
                KeyValue change = versions.read(revision, history.subAt(entry));
                changes.add(change);
                bytes += change.value().size();
                taken++;
            }
            if (!changes.isEmpty()) found.add(new RevisionChanges(changes.get(0).modRevision(), changes));
            examined += taken + (int) (bytes / BYTES_PER_CHANGE);
        }
        return backlog(view, new Piece(from, end, found), from);
    }

    private Backlog ofRange(WatchView view, long from) {
        Map.Entry<Long, Piece> before = pieces.floorEntry(from);
        Piece piece = before == null ? null : before.getValue();
        if (piece == null || piece.upTo() < from) {
            piece = store.recent().get(from) != null ? recent(from) : scan(from);
            pieces.put(from, piece);
        }
        return backlog(view, piece, from);
    }

    private Piece recent(long from) {
        List<RevisionChanges> found = new ArrayList<>();
        int taken = 0;
        long at = from;
        for (; at <= upTo && taken < PIECE_CHANGES_MAX; at++) {
            RevisionChanges changes = store.recent().get(at);
            if (changes == null) break;
            found.add(changes);
            taken += changes.changes().size();
        }
        examined += taken;
        return new Piece(from, at - 1, found);
    }

    private Piece scan(long from) {
        Scan scan = new Scan();
        store.revisionStore().scan(from, upTo + 1, scan);
        scan.complete();
        examined += scan.taken + (int) (scan.bytes / BYTES_PER_CHANGE);
        return new Piece(from, scan.cut ? scan.last : upTo, scan.found);
    }

    private Backlog backlog(WatchView view, Piece piece, long from) {
        List<Part> parts = new ArrayList<>();
        long previousBytes = 0;
        for (RevisionChanges each : piece.revisions()) {
            if (each.revision() < from) continue;
            if (previousBytes >= PIECE_BYTES_MAX) return new Backlog(from, each.revision() - 1, parts);
            List<Event> events = new ArrayList<>();
            for (KeyValue change : each.changes()) {
                examined++;
                if (!view.key().range().contains(change.key()) || !view.wants(change)) continue;
                Event event = event(store.versions(), change, view.key().previous());
                long size = ResultMeter.sizeOf(event.previous());
                // Each view gets its own message, which retains an encoded copy of the change.
                examined += (int) ((size + ResultMeter.sizeOf(change)) / BYTES_PER_CHANGE);
                previousBytes += size;
                if (previousBytes > REVISION_BYTES_MAX) return new Backlog(from, each.revision() - 1, parts);
                events.add(event);
            }
            if (!events.isEmpty()) parts.add(new Part(each.revision(), events, view.messages(each.revision(), events)));
        }
        return new Backlog(from, piece.upTo(), parts);
    }

    /** Changes of the revisions {@code from..upTo}. */
    private record Piece(long from, long upTo, List<RevisionChanges> revisions) {}

    /** One view's events in the revisions {@code from..upTo}. */
    record Backlog(long from, long upTo, List<Part> parts) {}

    /** One view's events in one revision. */
    record Part(long revision, List<Event> events, List<WatchEvents> messages) {}

    /** Collects whole revisions until a piece is full. */
    private static final class Scan implements RevisionStore.Visitor {
        private final List<RevisionChanges> found = new ArrayList<>();
        private List<KeyValue> changes = new ArrayList<>();
        private int taken;
        private long bytes;
        private long revisionBytes;
        private long last;
        private boolean cut;

        @Override
        public boolean visit(long revision, int sub, @Nullable Bytes record) {
            if (record == null) throw SealedRecord.damaged(revision, sub);
            if (!changes.isEmpty() && revision != last) {
                complete();
                if (taken >= PIECE_CHANGES_MAX || bytes >= PIECE_BYTES_MAX) {
                    cut = true;
                    return false;
                }
            }
            if (changes.isEmpty()) revisionBytes = 0;
            revisionBytes += ResultMeter.KEY_OVERHEAD_BYTES + record.size();
            if (revisionBytes > REVISION_BYTES_MAX) {
                changes.clear();
                last = revision - 1;
                cut = true;
                return false;
            }
            last = revision;
            changes.add(ChangeRecord.decode(record, revision, sub));
            taken++;
            bytes += record.size();
            return true;
        }

        void complete() {
            if (changes.isEmpty()) return;
            found.add(new RevisionChanges(last, changes));
            changes = new ArrayList<>();
        }
    }
}
