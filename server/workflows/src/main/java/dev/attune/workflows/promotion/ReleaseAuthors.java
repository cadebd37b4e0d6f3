package dev.attune.workflows.promotion;

import dev.attune.config.change.Change;
import dev.attune.config.change.CommitAuthors;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.delivery.changes.ChangeSuffix;
import dev.attune.services.files.read.FileView;
import dev.attune.workflows.history.ReleaseChanges;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects who wrote the releases that a promotion copies. Not thread-safe; blocks. */
final class ReleaseAuthors {
    private static final int RECENT_RELEASES = 50;
    // For the older releases of all files together. Each counts with at least 1 KiB.
    private static final long OLDER_BYTES_MAX = 32 << 20;
    private static final int RELEASE_BYTES_MIN = 1 << 10;

    private final KeyspaceClient store;
    private final ReleaseChanges changes;
    private final Set<String> names = new TreeSet<>();
    private final Set<String> readChanges = new HashSet<>();
    private final Map<String, List<String>> authorsByRelease = new HashMap<>();
    private final List<String> gaps = new ArrayList<>();
    private long olderBytesLeft = OLDER_BYTES_MAX;

    ReleaseAuthors(KeyspaceClient store) {
        this.store = store;
        this.changes = new ReleaseChanges(store);
    }

    /** Returns the current release, and the earlier ones that gave these keys their present values. */
    List<Release> findOrigins(Coordinate file, FileView current, List<String> keys) {
        Release newer = current.release();
        if (keys.isEmpty()) return List.of(newer);
        List<Release> origins = new ArrayList<>(List.of(newer));
        Set<String> open = new HashSet<>(keys);
        NavigableMap<String, String> present = parse(file, current.format(), newer);
        long newest = newer.number();
        for (long number = newest - 1; number > 0 && !open.isEmpty(); number--) {
            boolean recent = number > newest - RECENT_RELEASES;
            if (!recent && olderBytesLeft <= 0) break;
            KeyValue stored =
                    store.one(FileKeys.release(file, number), ReadLevel.STALE).orElse(null);
            if (!recent)
                olderBytesLeft -= Math.max(
                        RELEASE_BYTES_MIN, stored == null ? 0 : stored.value().size());
            if (stored == null) continue;
            Release older = StoredRelease.decode(stored).release();
            NavigableMap<String, String> before = parse(file, current.format(), older);
            if (open.removeIf(key -> differs(key, before, present)) && newer.number() != newest) origins.add(newer);
            newer = older;
        }
        if (newer.number() == 1 && newest > 1 && !open.isEmpty()) origins.add(newer);
        if (newer.number() > 1 && !open.isEmpty())
            gaps.add("The author of " + Collections.min(open) + " in " + file
                    + " is unknown, and may be able to approve: the search ended at release " + newer.number() + ".");
        return origins;
    }

    private static NavigableMap<String, String> parse(Coordinate file, Format format, Release release) {
        return new TreeMap<>(Documents.findKeys(file.file(), format, release.text(), NodeLimits.parsing())
                .orElse(Map.of()));
    }

    /** A promoted key can stand for a whole list or flag. */
    private static boolean differs(String key, NavigableMap<String, String> one, NavigableMap<String, String> other) {
        return !Objects.equals(one.get(key), other.get(key))
                || Stream.of(key + ".", key + "[")
                        .anyMatch(prefix -> !one.subMap(prefix, prefix + Character.MAX_VALUE)
                                .equals(other.subMap(prefix, prefix + Character.MAX_VALUE)));
    }

    /** The release of a change names the person who released it, so the authors of the change count instead. */
    void add(Coordinate file, Release release) {
        Optional.of(changes.find(file.environment(), release))
                .filter(id -> !id.isEmpty() && readChanges.add(id))
                .flatMap(id -> store.one(Change.key(file.environment(), id), ReadLevel.STALE))
                .ifPresent(stored -> index(file.environment(), Change.decode(stored.value())));
        names.addAll(authorsByRelease.getOrDefault(file + " " + release.number(), List.of(release.author())));
        names.addAll(CommitAuthors.find(release.message()));
    }

    /** Returns the message of a release as its author wrote it. */
    String readMessage(Coordinate file, Release release) {
        return ChangeSuffix.strip(release.message(), changes.find(file.environment(), release));
    }

    private void index(String environment, Change change) {
        List<String> authors = Stream.concat(Stream.of(change.author()), change.coauthors().stream())
                .toList();
        for (int i = 0; i < change.results().size(); i++) {
            Change.Result result = change.results().get(i);
            if (result.after() != result.before())
                authorsByRelease.put(change.file(environment, change.edits().get(i)) + " " + result.after(), authors);
        }
    }

    /** Returns a sentence for each file with a value whose release is too old to find. */
    List<String> listGaps() {
        return gaps;
    }

    List<String> toList() {
        return List.copyOf(names);
    }
}
