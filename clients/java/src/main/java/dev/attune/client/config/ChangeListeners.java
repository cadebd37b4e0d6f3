package dev.attune.client.config;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The listeners of one subscription. Thread-safe; they are called on the listener thread. */
final class ChangeListeners {
    private static final System.Logger LOG = System.getLogger(ChangeListeners.class.getName());

    private final List<Registered> listeners = new CopyOnWriteArrayList<>();

    /** @param since also distinguishes two registrations of the same listener */
    private record Registered(
            ConfigListener listener, @Nullable String key, AtomicLong since) {}

    /**
     * Adds a listener.
     *
     * @param key the only key that the listener is for; null for all
     * @param since the active revision. Its notification may still be queued, but it is no change for this listener
     */
    Config.Registration add(ConfigListener listener, @Nullable String key, long since) {
        Registered one = new Registered(listener, key, new AtomicLong(since));
        listeners.add(one);
        return () -> listeners.remove(one);
    }

    /** Calls all listeners, whatever one of them throws, and records the failures in {@code result}. */
    void notifyAll(ConfigChange change, ApplyResult result) {
        for (Registered each : listeners) {
            if (change.after().revision() <= each.since.get()) continue;
            try {
                each.listener.changed(change);
            } catch (Throwable e) {
                // This includes errors: a missing class in one listener must not keep the release from the others.
                LOG.log(System.Logger.Level.WARNING, "a configuration listener failed", e);
                if (each.key == null) result.fail(e);
                else result.fail(each.key, e);
            }
        }
    }

    /** Lets changes of any revision through. The revisions of a restored cluster may be lower than earlier ones. */
    void resetRevisions() {
        listeners.forEach(each -> each.since().set(-1));
    }
}
