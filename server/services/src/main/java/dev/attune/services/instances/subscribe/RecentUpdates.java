package dev.attune.services.instances.subscribe;

import dev.attune.config.release.Pointer;
import dev.attune.http.memory.LargeWork;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The small complete updates of single files that a follower has built at its newest revision, so that polling clients can get them without a
 * subscription. The views own the updates, and the rest is outside the memory budget, so the garbage collector may drop all of it.
 * Only the follower's lane adds updates; any thread may find them.
 */
final class RecentUpdates {
    private static final int UPDATES_MAX = 64;

    private volatile SoftReference<@Nullable Revision> newest = new SoftReference<>(null);

    private record Key(ViewKey view, CanarySelection selection) {}

    private record Revision(
            long number, Map<Coordinate, Pointer> canaries, Map<Key, WeakReference<SharedUpdate>> updates) {
        Key keyOf(ViewKey view, InstanceSpec instance) {
            return new Key(view, CanarySelection.of(canaries, instance));
        }
    }

    /** Records the complete update that a subscriber gets in this state. */
    void add(ApplicationState state, Subscriber subscriber, SharedUpdate update) {
        if (subscriber.key.files().size() != 1 || update.bytes() > LargeWork.BYTES) return;
        Revision revision = newest.get();
        if (revision == null || revision.number != state.revision()) {
            revision = new Revision(state.revision(), state.copyCanaries(), new ConcurrentHashMap<>());
            newest = new SoftReference<>(revision);
        }
        if (revision.updates.size() >= UPDATES_MAX) revision.updates.clear();
        revision.updates.put(revision.keyOf(subscriber.key, subscriber.instance), new WeakReference<>(update));
    }

    /** Returns the complete update for an instance, which may be outdated; null if there is none. */
    @Nullable SharedUpdate find(ViewKey view, InstanceSpec instance) {
        Revision revision = newest.get();
        WeakReference<SharedUpdate> found =
                revision == null ? null : revision.updates.get(revision.keyOf(view, instance));
        return found == null ? null : found.get();
    }
}
