package dev.attune.workflows.apply;

import dev.attune.api.apply.DriftResponse;
import dev.attune.api.apply.DriftState;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.format.Format;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.changes.ChangeSuffix;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.memory.NodeLimits;
import dev.attune.workflows.history.ReleaseChanges;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the writes that a managed file has had since its source released it, and that the source would overwrite. Tuning steps, rollbacks
 * and emergency releases have rules of their own. Not thread-safe; blocks.
 */
final class ManualEdits {
    private static final int RELEASES_MAX = 1_000;
    private static final long BYTES_MAX = 16 << 20;
    private static final int NAMED_KEYS_MAX = 5;
    private static final int TEXT_LENGTH_MAX = 100;

    private final KeyspaceClient store;
    private final PreparedFile file;
    private int releasesRead;
    private long bytesRead;

    /**
     * The result for one file.
     *
     * @param applied the newest release that is known to have the source's content; 0 for none
     * @param notes one line for each overwritten write, newest first
     */
    record Found(long applied, List<String> notes) {}

    private ManualEdits(KeyspaceClient store, PreparedFile file) {
        this.store = store;
        this.file = file;
    }

    /** Reads locally, so the node must have caught up with the file. */
    static Found find(KeyspaceClient store, PreparedFile file) {
        return store.one(ManagedFile.key(file.file()), ReadLevel.STALE)
                .filter(managed ->
                        file.state() == DriftState.CHANGED && file.desired().origin() != null)
                .map(new ManualEdits(store, file)::search)
                .orElse(new Found(file.base(), List.of()));
    }

    /** Returns the newest release that has the source's content, from this one backwards. Empty if it is not retained, or too far back. */
    static Optional<StoredRelease> findApplied(KeyspaceClient store, Coordinate file, long newest) {
        KeyValue record = store.one(ManagedFile.key(file), ReadLevel.STALE).orElse(null);
        if (record == null) return Optional.empty();
        ManagedFile.Submission last = ManagedFile.decode(record).submission();
        long number = newest;
        long bytes = 0;
        for (int i = 0; number > 0 && i < RELEASES_MAX && bytes <= BYTES_MAX; i++) {
            Optional<StoredRelease> stored =
                    store.one(FileKeys.release(file, number), ReadLevel.STALE).map(StoredRelease::decode);
            if (stored.isEmpty() || isFromSource(store, file, stored.get().release(), last, record)) return stored;
            number = stored.get().release().parent();
            bytes += stored.get().release().text().size();
        }
        return Optional.empty();
    }

    private Found search(KeyValue record) {
        ManagedFile.Submission last = ManagedFile.decode(record).submission();
        StoredRelease newer = read(file.base());
        if (newer == null || isFromSource(store, file.file(), newer.release(), last, record))
            return new Found(file.base(), List.of());
        Map<String, String> wanted =
                readValues(file.settings().formatOf(file.file().file()), file.content());
        Set<String> open = listDifferent(readValues(newer), wanted);
        List<String> notes = new ArrayList<>();
        while (newer != null && !isFromSource(store, file.file(), newer.release(), last, record)) {
            Release release = newer.release();
            if (release.kind() == ReleaseKind.ROLLBACK) {
                newer = findRestored(release);
                continue;
            }
            StoredRelease older = read(release.parent());
            if (older != null && !open.isEmpty() && release.kind() == ReleaseKind.NORMAL) {
                Set<String> keys = listDifferent(readValues(older), readValues(newer));
                keys.retainAll(open);
                if (open.removeAll(keys) && !newer.emergency()) notes.add(describe(keys, release));
            }
            newer = older;
        }
        return new Found(newer != null ? newer.release().number() : last == null ? 0 : last.applied(), notes);
    }

    /** A record has no submission if the source has adopted the file as it was, or if an earlier version wrote it. */
    private static boolean isFromSource(
            KeyspaceClient store,
            Coordinate file,
            Release release,
            ManagedFile.@Nullable Submission last,
            KeyValue record) {
        if (last == null)
            return release.revision() <= record.modRevision()
                    || !new ReleaseChanges(store)
                            .find(file.environment(), release)
                            .isEmpty();
        // The id is random, and a search for the write of each file would slow every run down.
        return release.number() <= last.applied() || release.message().endsWith(ChangeSuffix.encode(last.change()));
    }

    /** Returns the release whose content a rollback has restored, or else the one before the rollback. */
    private @Nullable StoredRelease findRestored(Release rollback) {
        StoredRelease parent = read(rollback.parent());
        for (StoredRelease each = parent;
                each != null;
                each = read(each.release().parent()))
            if (each.release().sha256().equals(rollback.sha256())) return each;
        return parent;
    }

    /** Returns null if the release is not retained, or the search has reached its limits. */
    private @Nullable StoredRelease read(long number) {
        if (number == 0 || releasesRead++ >= RELEASES_MAX || bytesRead > BYTES_MAX) return null;
        Optional<KeyValue> stored = store.one(FileKeys.release(file.file(), number), ReadLevel.STALE);
        stored.ifPresent(each -> bytesRead += each.value().size());
        return stored.map(StoredRelease::decode).orElse(null);
    }

    private Map<String, String> readValues(StoredRelease stored) {
        return readValues(stored.formatOf(file.file().file()), stored.release().text());
    }

    /** A content without keys has one value, under the name of its file. */
    private Map<String, String> readValues(Format format, Bytes content) {
        String name = file.file().file();
        return ProfileKeys.read(name, format, content, NodeLimits.parsing())
                .orElseGet(() -> Map.of(name, Digests.sha256(content)));
    }

    private static Set<String> listDifferent(Map<String, String> one, Map<String, String> other) {
        Set<String> keys = new LinkedHashSet<>();
        KeyDiff.between(one, other).forEach(each -> keys.add(each.key()));
        return keys;
    }

    private String describe(Set<String> keys, Release release) {
        List<String> named = keys.stream()
                .limit(NAMED_KEYS_MAX)
                .map(key -> Excerpts.truncate(key, TEXT_LENGTH_MAX))
                .toList();
        String message = release.message().lines().findFirst().orElse("");
        String note = DriftResponse.OVERWRITES + String.join(", ", named)
                + (keys.size() > named.size() ? " and " + (keys.size() - named.size()) + " more" : "")
                + " in " + file.desired().path() + ", written by " + release.author() + " at "
                + Instant.ofEpochMilli(release.timeMillis()).truncatedTo(ChronoUnit.SECONDS)
                + (message.isEmpty() ? "." : ": \"" + Excerpts.truncate(message, TEXT_LENGTH_MAX) + "\"");
        return note.replaceAll("\\R", " ");
    }
}
