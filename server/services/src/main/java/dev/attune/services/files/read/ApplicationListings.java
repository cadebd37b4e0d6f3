package dev.attune.services.files.read;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.http.memory.Caches;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists an application's files, and caches the listing so that a fleet that reads at one revision shares it. Checks no
 * permissions. Thread-safe.
 */
final class ApplicationListings {
    private static final int CACHED_MAX = 64;
    private static final int CACHED_FILES_MAX = 256;

    private final KeyspaceClient reads;
    private final Cache<Application, FileListing> cache = Caches.createSoft(CACHED_MAX);

    private record Application(String environment, String name) {}

    ApplicationListings(KeyspaceClient reads) {
        this.reads = reads;
    }

    FileListing of(String environment, String application, ReadLevel level) {
        Application name = new Application(environment, application);
        FileListing known = cache.getIfPresent(name);
        if (known == null) return read(name, level);
        long revision = reads.readRevision(level);
        return revision == known.revision() ? known : read(name, ReadLevel.atLeast(revision));
    }

    /** Reads the deleted files that these permissions cover. They are not cached. */
    FileListing readDeleted(FilePermissions permissions, String environment, String application, ReadLevel level) {
        KeyspaceClient.Found read = reads.found(Operation.Range.of(FileKeys.pointers(environment, application)), level);
        List<FileListing.Entry> files = read.keyValues().stream()
                .map(each -> new FileListing.Entry(FileKeys.parse(each.key()).file(), Pointer.decode(each)))
                .filter(each -> each.pointer().isDeleted() && permissions.allows(Verb.READ, each.file()))
                .toList();
        return new FileListing(read.revision(), files);
    }

    private FileListing read(Application name, ReadLevel level) {
        KeyRange pointers = FileKeys.pointers(name.environment, name.name);
        KeyspaceClient.Found read = reads.found(Operation.Range.of(pointers), level);
        List<FileListing.Entry> files = new ArrayList<>();
        for (KeyValue each : read.keyValues()) {
            Pointer pointer = Pointer.decode(each);
            if (!pointer.isDeleted())
                files.add(new FileListing.Entry(FileKeys.parse(each.key()).file(), pointer));
        }
        FileListing listing = new FileListing(read.revision(), files);

        if (files.size() <= CACHED_FILES_MAX) cache.put(name, listing);
        return listing;
    }
}
