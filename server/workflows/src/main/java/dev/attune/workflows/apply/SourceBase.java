package dev.attune.workflows.apply;

import dev.attune.api.ApiValues;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.ChangeSuffix;
import dev.attune.workflows.history.ReleaseChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a source had in a file when it last released it. A change that waits or has failed does not count.
 *
 * @param release that release. If it is not retained, the oldest one after it
 * @param values the keys in which the source differed from that release, and the secrets that it supplied
 * @param planned the release on which the source's change was based, if others have written before it was released; otherwise 0
 * @param delivered the later releases of the source's earlier changes, which were still rolling out; oldest first
 */
record SourceBase(
        StoredRelease release, Map<String, ManagedFile.Value> values, long planned, List<StoredRelease> delivered) {
    private static final int RELEASES_MAX = 10_000;
    private static final long BYTES_MAX = 64 << 20;

    /** Searches from the current release backwards. Reads locally, so the node must have caught up with the file. */
    static SourceBase find(KeyspaceClient store, Coordinate file, KeyValue record, StoredRelease current) {
        ManagedFile managed = ManagedFile.decode(record);
        ManagedFile.Submission last = managed.submission();
        StoredRelease stored = current;
        List<StoredRelease> delivered = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < RELEASES_MAX && bytes <= BYTES_MAX; i++) {
            Release release = stored.release();
            if (last == null) {
                if (isUnrecorded(store, file, release, record)) break;
            } else if (release.number() <= last.applied()) {
                return new SourceBase(stored, addAuthor(last.before(), managed), last.plannedBefore(), delivered);
            } else if (release.message().endsWith(ChangeSuffix.encode(last.change()))) {
                // The id is random, and a search for the write of each file would slow every run down.
                return new SourceBase(
                        stored,
                        addAuthor(null, managed),
                        last.planned() == release.parent() ? 0 : last.planned(),
                        delivered);
            } else if (findChange(stored)
                    .filter(ApiValues.orEmpty(last.earlier())::contains)
                    .isPresent()) delivered.add(0, stored);
            StoredRelease parent = read(store, file, release.parent()).orElse(null);
            if (parent == null) break;
            bytes += release.text().size();
            stored = parent;
        }
        return new SourceBase(stored, addAuthor(null, managed), 0, delivered);
    }

    /** Returns whether the source has made or adopted a release, for a record that an earlier version wrote without a submission. */
    private static boolean isUnrecorded(KeyspaceClient store, Coordinate file, Release release, KeyValue record) {
        return release.revision() <= record.modRevision()
                || !new ReleaseChanges(store).find(file.environment(), release).isEmpty();
    }

    /** @param before null for the record's own values */
    private static Map<String, ManagedFile.Value> addAuthor(
            @Nullable Map<String, ManagedFile.Value> before, ManagedFile managed) {
        Map<String, ManagedFile.Value> values =
                new TreeMap<>(before != null ? before : Objects.requireNonNullElse(managed.values(), Map.of()));
        values.replaceAll((name, each) -> new ManagedFile.Value(
                each.encrypted(), each.digest(), Objects.requireNonNullElse(each.author(), managed.author())));
        return values;
    }

    /** Returns empty if the release is not retained. */
    static Optional<StoredRelease> read(KeyspaceClient store, Coordinate file, long number) {
        return number == 0
                ? Optional.empty()
                : store.one(FileKeys.release(file, number), ReadLevel.STALE).map(StoredRelease::decode);
    }

    /** Returns the record of a change. This base stays valid until that is released. */
    ManagedFile.Submission submit(String change, long current, List<String> running) {
        List<String> earlier = new ArrayList<>(running);
        delivered.forEach(each -> findChange(each).ifPresent(earlier::add));
        return new ManagedFile.Submission(change, release.release().number(), values, planned, current, earlier);
    }

    private static Optional<String> findChange(StoredRelease stored) {
        return ChangeSuffix.findCandidate(stored.release().message());
    }
}
