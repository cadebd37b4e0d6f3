package dev.attune.services.write.settings;

import dev.attune.config.release.FileKeys;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSpec;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Notifies listeners about files by name. All listeners share two watches on the store, which start with the first listener. Checks
 * no permissions. Thread-safe.
 */
final class FileNameWatches {
    private final KeyspaceClient keyspace;
    private final Map<Name, Set<FileNameListener>> listeners = new ConcurrentHashMap<>();
    // Guarded by this.
    private boolean started;

    private record Name(String environment, String lowerCase) {
        static Name of(String environment, String name) {
            return new Name(environment, name.toLowerCase(Locale.ROOT));
        }
    }

    FileNameWatches(KeyspaceClient keyspace) {
        this.keyspace = keyspace;
    }

    /** Adds a listener and returns the action that removes it. */
    Runnable add(String environment, String name, FileNameListener listener) {
        Name key = Name.of(environment, name);
        listeners.compute(key, (same, present) -> {
            Set<FileNameListener> all = present == null ? ConcurrentHashMap.newKeySet() : present;
            all.add(listener);
            return all;
        });
        start();
        return () -> listeners.computeIfPresent(key, (same, all) -> all.remove(listener) && all.isEmpty() ? null : all);
    }

    private synchronized void start() {
        if (started) return;
        watch(
                FileSettings.all(),
                event -> publish(FileSettings.file(event.keyValue().key()), true, event));
        watch(FileKeys.all(), event -> {
            FileKeys.Address address = FileKeys.parse(event.keyValue().key());
            if (address.isPointer()) publish(address.file(), false, event);
        });
        started = true;
    }

    private void watch(KeyRange range, Consumer<Event> handler) {
        keyspace.watch(new WatchSpec(range, 0, false, true, true, false, 0), message -> {
            if (message instanceof WatchEvents events) events.events().forEach(handler);
            if (message instanceof WatchMessage.Cancelled) {
                watch(range, handler);
                listeners.values().forEach(all -> all.forEach(FileNameListener::missed));
            }
            return true;
        });
    }

    private void publish(Coordinate file, boolean settings, Event event) {
        int dot = file.file().lastIndexOf('.');
        for (String name :
                dot < 0 ? Set.of(file.file()) : Set.of(file.file(), file.file().substring(0, dot)))
            for (FileNameListener listener : listeners.getOrDefault(Name.of(file.environment(), name), Set.of()))
                listener.changed(file, settings, event.revision());
    }
}
