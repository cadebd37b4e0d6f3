package dev.attune.client.config;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a start from the offline cache from repeating a failed start. A start is recorded before it runs, because a killed process
 * records nothing. If it never finishes, the next one gets the snapshot of the last successful start instead. If that fails too, the
 * releases were not the cause, and the newest ones are tried again. Thread-safe.
 */
final class StartHistory {
    private static final System.Logger LOG = System.getLogger(StartHistory.class.getName());
    private static final String UNFINISHED = "starting";
    private static final String SUCCESSFUL = "started";

    private final @Nullable SnapshotStore store;
    private final Supplier<String> clusterId;
    private String cachedClusterId = "";
    // The failed start whose releases this one avoids, if any.
    private @Nullable Attempt avoided;
    // Null before and after the start.
    private SnapshotStore.@Nullable Saved starting;
    private boolean finished;

    /** A start that has not finished. Process ids are reused, so it also has the start time of its process. */
    private record Attempt(String releases, long pid, String since) {
        static Attempt of(String releases, ProcessHandle process) {
            return new Attempt(
                    releases,
                    process.pid(),
                    process.info().startInstant().map(Instant::toString).orElse(""));
        }

        static Attempt decode(Decoder in) {
            return new Attempt(in.text(), in.varint(), in.text());
        }

        byte[] encode() {
            return new Encoder().text(releases).varint(pid).text(since).toArray();
        }

        /** Instances on one host may share the directory, and start together. */
        boolean isRunningElsewhere() {
            return pid != ProcessHandle.current().pid()
                    && ProcessHandle.of(pid)
                            .filter(process -> equals(of(releases, process)))
                            .isPresent();
        }
    }

    /** @param store null if there is no writable offline cache */
    StartHistory(@Nullable SnapshotStore store, Supplier<String> clusterId) {
        this.store = store;
        this.clusterId = clusterId;
    }

    /** Returns the snapshot to start with if no node can be reached. */
    synchronized SnapshotStore.Saved select(SnapshotStore.Saved newest) {
        if (store == null) return newest;
        cachedClusterId = newest.clusterId();
        String releases = SnapshotStore.identify(newest);
        Optional<Attempt> failed = store.findRecord(UNFINISHED, Attempt::decode)
                .filter(each -> each.releases().equals(releases) && !each.isRunningElsewhere());
        if (failed.isEmpty()) return newest;
        Optional<SnapshotStore.Saved> worked = store.findRecord(SUCCESSFUL, SnapshotStore::read)
                .filter(each -> each.clusterId().equals(newest.clusterId())
                        && !SnapshotStore.identify(each).equals(releases));
        if (worked.isPresent()) avoided = failed.get();
        return worked.orElse(newest);
    }

    /** Records that the process is starting with a snapshot. Only the first call counts. */
    synchronized void begin(ConfigSnapshot snapshot) {
        if (store == null || finished || starting != null || snapshot.source() == ConfigSource.NONE) return;
        boolean cached = snapshot.source() == ConfigSource.SNAPSHOT;
        if (!cached) avoided = null;
        if (avoided != null)
            LOG.log(
                    System.Logger.Level.WARNING,
                    "a start with the newest releases in the offline cache has failed; using those of the last successful start");
        starting = WorkingCache.toSaved(snapshot, cached ? cachedClusterId : clusterId.get());
        try {
            store.saveRecord(
                    UNFINISHED,
                    Attempt.of(SnapshotStore.identify(starting), ProcessHandle.current())
                            .encode());
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "the start was not recorded in the offline cache", e);
        }
    }

    /** Records that the start has succeeded. */
    synchronized void finish() {
        SnapshotStore.Saved worked = starting;
        starting = null;
        finished = true;
        if (store == null || worked == null) return;
        try {
            if (avoided == null) store.deleteRecord(UNFINISHED);
            else store.saveRecord(UNFINISHED, avoided.encode());
            store.saveRecord(SUCCESSFUL, SnapshotStore.encoded(new Encoder(), worked));
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "the start was not recorded in the offline cache", e);
        }
    }
}
