package dev.attune.store;

import org.jspecify.annotations.Nullable;

/** One open watch and its delivery position. */
final class Watcher {
    /** The delivery state of a watcher. */
    enum State {
        /** Has seen everything dispatched; gets new revisions as they come. */
        SYNCED,
        /** Is served from history, in limited steps. */
        CATCHING_UP,
        /** Its sink is full, and it waits for the host to resume it. */
        BLOCKED,
        ENDED
    }

    final long id;
    final WatchView view;
    final WatchSink sink;
    final boolean progress;
    State state = State.CATCHING_UP;
    // The first revision that is not completely delivered. While synced, it matters only if it is in the future (W8).
    long next;
    // How many events of the revision next were delivered already, in fragments.
    int skip;
    // In a large revision: the first change that was not yet examined.
    int nextChange;
    // Index in the view's list while synced.
    int syncedIndex;
    boolean progressWanted;
    // Whether anything was delivered since the last round of progress marks.
    boolean active;
    // The cancellation message, until the sink has accepted it.
    WatchMessage.@Nullable Cancelled ending;

    Watcher(long id, WatchView view, WatchSink sink, boolean progress, long next) {
        this.id = id;
        this.view = view;
        this.sink = sink;
        this.progress = progress;
        this.next = next;
    }

    /** Offers the messages of one revision. If the sink refuses one, records where to resume and returns false. */
    boolean offer(long revision, Iterable<WatchEvents> messages) {
        for (WatchEvents message : messages) {
            if (!sink.offer(message)) {
                next = revision;
                return false;
            }
            active = true;
            skip = message.last() ? 0 : skip + message.events().size();
        }
        next = revision + 1;
        return true;
    }
}
