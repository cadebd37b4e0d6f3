package dev.attune.client.config;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps failed snapshots out of the offline cache, so that a restart continues with what worked. A supervisor saves a
 * snapshot after applying it, and remembers the last failure. An application saves at once, and takes a failed snapshot
 * out again. Not thread-safe.
 */
final class WorkingCache {
    private static final System.Logger LOG = System.getLogger(WorkingCache.class.getName());

    private final @Nullable SnapshotStore store;
    private boolean failing;
    private @Nullable ConfigSnapshot beforeFailure;

    WorkingCache(@Nullable SnapshotStore store) {
        this.store = store;
    }

    /** Records the outcome of an application's change, whose snapshot {@code disk} is already saving. */
    void discardIfFailed(ConfigChange change, String clusterId, boolean failed, Executor disk) {
        if (failed && beforeFailure == null) beforeFailure = change.before();
        else if (!failed && !change.changedFiles().isEmpty()) beforeFailure = null;
        ConfigSnapshot worked = beforeFailure;
        SnapshotStore files = store;
        if (worked == null || worked.source() == ConfigSource.NONE || files == null) return;
        disk.execute(() -> {
            try {
                files.discard(change.after().revision());
                if (worked.heldBack().isEmpty()) files.save(toSaved(worked, clusterId));
            } catch (IOException | RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "a failed release stays in the offline cache", e);
            }
        });
    }

    /** Records the outcome of a supervisor's change, and blocks while it writes. {@code failure} is empty for a success. */
    void record(ConfigChange change, String clusterId, String failure) {
        boolean starts = change.before().source() == ConfigSource.NONE;
        boolean tried = starts || !change.changedFiles().isEmpty();
        if (tried) failing = !failure.isEmpty();
        if (store == null || change.after().source() != ConfigSource.CENTRE) return;
        SnapshotStore.Saved state = toSaved(change.after(), clusterId);
        try {
            if (!failing) {
                Files.deleteIfExists(store.failureFile());
                store.save(state);
            } else if (tried && !starts) {
                // A failure at startup is not recorded: the service may not be up yet.
                store.saveFailure(state, failure);
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "configuration not saved locally", e);
        }
    }

    /** Returns the reason to reject a snapshot that failed before this process started. */
    Optional<String> findEarlierFailure(ConfigSnapshot snapshot, String clusterId) {
        if (store == null) return Optional.empty();
        String retry = " (to try it again, delete " + store.failureFile() + " and restart)";
        return store.findFailure(toSaved(snapshot, clusterId))
                .map(reason -> "it failed before the restart: " + reason + retry);
    }

    static SnapshotStore.Saved toSaved(ConfigSnapshot snapshot, String clusterId) {
        return new SnapshotStore.Saved(clusterId, snapshot.receivedMillis(), snapshot.toUpdate());
    }
}
