package dev.attune.client.config;

import dev.attune.model.AttuneException;
import java.util.Optional;

/**
 * A record bound to the configuration. Each update replaces the whole record. An update that cannot be bound is
 * rejected, so {@link #get} never fails. Thread-safe.
 */
public final class BoundRecord<T> implements AutoCloseable {
    private final Config config;
    private final String prefix;
    private final Class<T> type;
    private final Config.Registration guard;
    private volatile Made<T> made;

    /** A record and the snapshot that it was bound from. */
    private record Made<T>(ConfigSnapshot snapshot, T value) {}

    BoundRecord(Config config, String prefix, Class<T> type) {
        this.config = config;
        this.prefix = prefix;
        this.type = type;
        // Register the validator first, so that every later update is validated before it becomes active.
        this.guard = config.guard(change -> check(change, true), change -> check(change, false));
        try {
            this.made = make(config.current(), true);
        } catch (RuntimeException e) {
            guard.close();
            throw e;
        }
    }

    /** @param recording whether to mark the keys as used; false for a dry run */
    private Made<T> make(ConfigSnapshot snapshot, boolean recording) {
        // A masked key must not pass for a missing key, which would get its default.
        if (!prefix.isEmpty())
            for (String key : snapshot.maskedKeys()) if (key.startsWith(prefix + ".")) snapshot.read(key);
        RecordBinder binder = new RecordBinder(snapshot.keys());
        T value = binder.bind(prefix, type);
        binder.read().forEach(snapshot::read);
        if (recording) config.markFollowed(binder.read());
        return new Made<>(snapshot, value);
    }

    private Optional<String> check(ConfigChange change, boolean recording) {
        // Binds once, so that an invalid value fails here.
        make(change.after(), recording);
        return Optional.empty();
    }

    /** Returns the record with the current values. */
    public T get() {
        ConfigSnapshot now = config.current();
        Made<T> last = made;
        if (last.snapshot.equals(now)) return last.value;
        try {
            Made<T> next = make(now, true);
            made = next;
            return next.value;
        } catch (AttuneException e) {
            // An update that was in progress during binding, or arrived after close, was not validated for this record.
            return last.value;
        }
    }

    /** Stops validating updates against this record. {@link #get} then returns the last values that could be bound. */
    @Override
    public void close() {
        guard.close();
    }
}
