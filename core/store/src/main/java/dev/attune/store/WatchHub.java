package dev.attune.store;

import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import dev.attune.store.RecentRevisions.RevisionChanges;
import dev.attune.store.Watcher.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delivers changes to watchers: every matching event from their start revision on, in order and exactly once, with the
 * events of one revision together (W1–W5, W8, W9).
 *
 * <p>The host calls {@link #advance} after commits, and again while it returns true. Only one thread at a time may call
 * the methods, and only while the store is not being written; the host may use any thread that holds its read lock.
 * Sinks are called from within these methods and must not call back. A watcher that keeps up is served from memory. One
 * that starts in the past, or whose sink was full, is served from history in limited steps, so it neither retains
 * memory nor delays others (W11).
 */
public final class WatchHub {
    // How many changes and deliveries one step does for watchers that catch up.
    private static final int STEP_WORK_MAX = 8192;
    // Each view collects its own list of a revision's events. Above this total, views read the revision in turns.
    private static final int MATCHES_PER_REVISION = 1 << 20;
    private static final int ENDED_BYTES_KEPT = 1 << 20;
    private static final int WATCHER_BYTES = 800;

    private final Store store;
    private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
    private final Map<WatchView.Key, WatchView> views = new LinkedHashMap<>();
    private final RangeIndex<WatchView> index;
    private final ArrayDeque<Watcher> catchingUp = new ArrayDeque<>();
    // Synced watchers that asked for a mark while revisions were still to be dispatched.
    private final Set<Watcher> awaitingProgress = new LinkedHashSet<>();
    private final long messageBytesMax;
    private @Nullable LargeRevision large;
    private long lastId;
    private long endedBytes;
    // Invariant: every synced watcher was offered everything up to it.
    private long dispatched;

    public WatchHub(Store store) {
        this(store, Long.MAX_VALUE, 0);
    }

    /**
     * @param messageBytesMax a watch of user keys that takes no fragments ends with {@code TOO_LARGE} at a large revision whose events
     *     exceed this
     * @param seed balances the index of ranges; should be unknown to clients
     */
    public WatchHub(Store store, long messageBytesMax, long seed) {
        this.index = new RangeIndex<>(seed);
        this.messageBytesMax = messageBytesMax;
        this.store = store;
        this.dispatched = store.revision();
    }

    /**
     * Starts a watch and returns its id, unique in this hub. Nothing is delivered from within; a start that is
     * compacted is reported as {@link WatchMessage.Cancelled} by the next {@link #advance}.
     */
    public long open(WatchSpec spec, WatchSink sink) {
        WatchView view = views.computeIfAbsent(WatchView.Key.of(spec), key -> {
            WatchView made = new WatchView(key);
            index.add(key.range(), made);
            return made;
        });
        view.count(1);
        long next = spec.startRevision() <= 0 ? store.revision() + 1 : spec.startRevision();
        Watcher watcher = new Watcher(++lastId, view, sink, spec.progress(), next);
        watchers.put(watcher.id, watcher);
        if (next > store.revision()) sync(watcher);
        else catchUp(watcher);
        return watcher.id;
    }

    /** Cancels a watch; its sink is not called again. Unknown ids are ignored. */
    public void cancel(long id) {
        Watcher watcher = watchers.get(id);
        if (watcher != null) end(watcher);
    }

    /** Reports that a full sink accepts messages again. The watch resumes with the next {@link #advance}. */
    public void resume(long id) {
        Watcher watcher = watchers.get(id);
        if (watcher != null && watcher.state == State.BLOCKED) catchUp(watcher);
    }

    /**
     * Cancels the watch with {@code FUTURE_REVISION} if it starts after the next revision. The host calls this once it
     * knows that no member has a newer state, so that a client which saw revisions that no longer exist does not wait
     * forever.
     */
    public void refuseAhead(long id) {
        Watcher watcher = watchers.get(id);
        long newest = store.revision();
        if (watcher == null || watcher.ending != null || watcher.next <= newest + 1) return;
        watcher.ending = new WatchMessage.Cancelled(
                ErrorCode.FUTURE_REVISION,
                "revision: " + watcher.next + " (expected: <= " + (newest + 1) + ", the next one)",
                0);
        if (watcher.state != State.BLOCKED) catchUp(watcher);
    }

    /**
     * Asks for a progress mark as soon as everything up to now was delivered (W6); at once when it was. A watch that
     * starts in the future is answered when the store gets there. Requests that wait together get one mark.
     */
    public void requestProgress(long id) {
        Watcher watcher = watchers.get(id);
        if (watcher == null) return;
        watcher.progressWanted = true;
        if (watcher.state != State.SYNCED) return;
        if (dispatched == store.revision()) answerProgress(watcher);
        else awaitingProgress.add(watcher);
    }

    /**
     * Sends a progress mark to each watcher that asked for them, has seen everything and was sent nothing since the last
     * call. The host calls this at its interval.
     */
    public void progress() {
        for (Watcher watcher : new ArrayList<>(watchers.values())) {
            if (watcher.progress && watcher.state == State.SYNCED && !watcher.active && !isAhead(watcher))
                offerProgress(watcher);
            watcher.active = false;
        }
    }

    /**
     * Delivers new revisions, then does a limited amount of work for lagging watchers. Returns whether work remains.
     */
    public boolean advance() {
        dispatchNew();
        awaitingProgress.removeIf(each -> {
            if (each.state != State.SYNCED || !each.progressWanted) return true;
            if (isAhead(each)) return false;
            offerProgress(each);
            return true;
        });
        WatchHistory history = new WatchHistory(store, dispatched);
        int work = 0;
        while (!catchingUp.isEmpty() && work + history.examined() < STEP_WORK_MAX) {
            Watcher watcher = catchingUp.removeFirst();
            if (watcher.state != State.CATCHING_UP) continue;
            work += 1 + serve(watcher, history);
        }
        return !catchingUp.isEmpty();
    }

    /** Returns the number of open watches. */
    public int watcherCount() {
        return watchers.size();
    }

    /** Returns the number of watches that are catching up or blocked by a full sink. */
    public int behindCount() {
        int behind = 0;
        for (Watcher each : watchers.values()) if (each.state != State.SYNCED) behind++;
        return behind;
    }

    private void dispatchNew() {
        long newest = store.revision();
        if (newest < dispatched) cancelAll();
        while (dispatched < newest) {
            RevisionChanges next = store.recent().get(dispatched + 1);
            if (next == null) {
                leaveBehind();
                dispatched = newest;
                return;
            }
            dispatch(next);
            dispatched++;
        }
    }

    private void dispatch(RevisionChanges revision) {
        List<WatchView> touched = new ArrayList<>();
        Set<WatchView> deferred = new LinkedHashSet<>();
        long[] previousBytes = {0};
        long[] matches = {0};
        for (KeyValue change : revision.changes()) {
            @Nullable Event[] made = new Event[2];
            index.forEach(change.key(), view -> {
                if (view.synced().isEmpty() || !view.wants(change)) return;
                int form = view.key().previous() ? 1 : 0;
                if (++matches[0] > MATCHES_PER_REVISION
                        || (form == 1 && previousBytes[0] > WatchHistory.REVISION_BYTES_MAX)) {
                    deferred.add(view);
                    return;
                }
                Event event = made[form];
                if (event == null) {
                    event = WatchHistory.event(store.versions(), change, form == 1);
                    made[form] = event;
                    previousBytes[0] += ResultMeter.sizeOf(event.previous());
                }
                if (view.match(event)) touched.add(view);
            });
        }
        for (WatchView view : deferred) {
            view.takeMatched();
            leaveBehind(view);
        }
        for (WatchView view : touched) if (!deferred.contains(view)) deliver(view, revision.revision());
    }

    private void deliver(WatchView view, long revision) {
        List<WatchEvents> messages = view.messages(revision, view.takeMatched());
        List<Watcher> synced = view.synced();
        // Backwards, since a watcher that leaves is replaced by the last one.
        for (int i = synced.size() - 1; i >= 0; i--) {
            Watcher watcher = synced.get(i);
            if (watcher.next > revision) continue;
            watcher.skip = 0;
            if (!watcher.offer(revision, messages)) block(watcher);
        }
    }

    /** Makes every synced watcher read history, because the newest revisions are no longer held in memory. */
    private void leaveBehind() {
        views.values().forEach(this::leaveBehind);
    }

    private void leaveBehind(WatchView view) {
        List<Watcher> synced = view.synced();
        for (int i = synced.size() - 1; i >= 0; i--) {
            Watcher watcher = synced.get(i);
            watcher.next = Math.max(watcher.next, dispatched + 1);
            catchUp(watcher);
        }
    }

    /** The state was replaced by an older one; what watchers saw is no longer its history. */
    private void cancelAll() {
        large = null;
        for (Watcher watcher : watchers.values()) {
            watcher.ending = new WatchMessage.Cancelled(
                    ErrorCode.UNAVAILABLE, "the store was replaced by an older state; read it anew", 0);
            if (watcher.state != State.BLOCKED) catchUp(watcher);
        }
        dispatched = store.revision();
    }

    /** Serves one lagging watcher, and returns the amount of work done. */
    private int serve(Watcher watcher, WatchHistory history) {
        if (watcher.ending == null && watcher.next < store.versions().compacted()) {
            long compacted = store.compactedRevision();
            watcher.ending = new WatchMessage.Cancelled(
                    ErrorCode.COMPACTED,
                    "revision: " + watcher.next + " (expected: >= " + compacted + ", the oldest readable)",
                    compacted);
        }
        if (watcher.ending != null) {
            if (watcher.sink.offer(watcher.ending)) end(watcher);
            else watcher.state = State.BLOCKED;
            return 1;
        }
        int offered = watcher.next > dispatched ? 0 : serveBacklog(watcher, history);
        if (watcher.state != State.CATCHING_UP) return offered;
        if (watcher.next <= dispatched) {
            catchingUp.addLast(watcher);
            return offered;
        }
        sync(watcher);
        if (watcher.progressWanted) answerProgress(watcher);
        return offered;
    }

    private int serveBacklog(Watcher watcher, WatchHistory history) {
        if (watcher.nextChange > 0) return serveLarge(watcher);
        WatchHistory.Backlog backlog = history.backlog(watcher.view, watcher.next);
        if (backlog.upTo() < watcher.next) return serveLarge(watcher);
        int offered = 0;
        for (WatchHistory.Part part : backlog.parts()) {
            if (part.revision() < watcher.next) continue;
            if (part.revision() > watcher.next) watcher.skip = 0;
            offered++;
            if (!watcher.offer(part.revision(), remaining(watcher, part))) {
                block(watcher);
                return offered;
            }
        }
        watcher.next = backlog.upTo() + 1;
        watcher.skip = 0;
        return offered;
    }

    /** Offers the next message of a large revision, which takes the rest of the step. */
    private int serveLarge(Watcher watcher) {
        long revision = watcher.next;
        if (large == null || large.revision() != revision) large = new LargeRevision(store.versions(), revision);
        WatchView.Key wanted = watcher.view.key();
        long bytesMax = SystemKeys.isSystem(wanted.range().start()) ? Long.MAX_VALUE : messageBytesMax;
        if (wanted.fragmentBytesMax() > 0) bytesMax = Math.min(bytesMax, wanted.fragmentBytesMax());
        LargeRevision.Slice slice = large.read(store.versions(), watcher, bytesMax);
        if (!slice.last() && wanted.fragmentBytesMax() <= 0) {
            watcher.ending = new WatchMessage.Cancelled(
                    ErrorCode.TOO_LARGE,
                    "The events of revision " + revision + " exceed the limit of " + bytesMax
                            + " bytes for one watch message. Watch with fragments"
                            + " or without previous values, or read the keys and watch from the next revision.",
                    0);
        } else if (slice.events().isEmpty()) {
            watcher.next++;
            return 1;
        } else if (watcher.offer(revision, List.of(new WatchEvents(revision, slice.events(), slice.last())))) {
            watcher.next = slice.last() ? revision + 1 : revision;
            watcher.nextChange = slice.last() ? 0 : slice.nextChange();
        } else {
            block(watcher);
        }
        return STEP_WORK_MAX;
    }

    private static List<WatchEvents> remaining(Watcher watcher, WatchHistory.Part part) {
        if (watcher.skip == 0) return part.messages();
        List<Event> events = part.events();
        return watcher.view.messages(part.revision(), events.subList(watcher.skip, events.size()));
    }

    /**
     * Returns whether the watch starts after the next revision to dispatch. Such a watch gets no progress mark, because
     * a client that resumed from that mark would start before the requested revision (W8).
     */
    private boolean isAhead(Watcher watcher) {
        return watcher.next > dispatched + 1;
    }

    private void answerProgress(Watcher watcher) {
        if (isAhead(watcher)) awaitingProgress.add(watcher);
        else offerProgress(watcher);
    }

    private void offerProgress(Watcher watcher) {
        if (watcher.sink.offer(new WatchMessage.Progress(dispatched))) {
            watcher.progressWanted = false;
            return;
        }
        watcher.progressWanted = true;
        watcher.next = Math.max(watcher.next, dispatched + 1);
        block(watcher);
    }

    private void sync(Watcher watcher) {
        watcher.state = State.SYNCED;
        watcher.skip = 0;
        watcher.view.addSynced(watcher);
    }

    private void block(Watcher watcher) {
        if (watcher.state == State.SYNCED) watcher.view.removeSynced(watcher);
        watcher.state = State.BLOCKED;
    }

    private void catchUp(Watcher watcher) {
        if (watcher.state == State.SYNCED) watcher.view.removeSynced(watcher);
        watcher.state = State.CATCHING_UP;
        catchingUp.addLast(watcher);
    }

    /** An ended watcher stays queued until its turn. Searching the queue for each one would be too slow. */
    private void dropEndedWatchers(Watcher ended) {
        endedBytes += (long) WATCHER_BYTES
                + ended.view.key().range().start().size()
                + ended.view.key().range().end().size();
        if (endedBytes <= ENDED_BYTES_KEPT) return;
        catchingUp.removeIf(each -> each.state == State.ENDED);
        endedBytes = 0;
    }

    private void end(Watcher watcher) {
        if (watcher.state == State.SYNCED) watcher.view.removeSynced(watcher);
        watcher.state = State.ENDED;
        dropEndedWatchers(watcher);
        watchers.remove(watcher.id);
        awaitingProgress.remove(watcher);
        if (watcher.view.count(-1) > 0) return;
        views.remove(watcher.view.key());
        index.remove(watcher.view.key().range(), watcher.view);
    }
}
