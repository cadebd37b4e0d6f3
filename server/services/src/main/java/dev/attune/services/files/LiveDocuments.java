package dev.attune.services.files;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.config.format.Document;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.memory.Caches;
import dev.attune.model.config.Coordinate;

/**
 * The content of each file that was parsed last, for as long as it is in the heap anyway. The plan of a write holds its document until the
 * instances have reported, so their vote and their update need no further parse. Like the heap, it is shared by the whole process. Thread-safe.
 */
public final class LiveDocuments {
    private static final int FILES_MAX = 1_024;
    private static final Cache<Coordinate, Document> LATEST = Caches.createWeak(FILES_MAX);

    private LiveDocuments() {}

    /** Shares a content whose secrets are encrypted. */
    public static void offer(Coordinate file, Document parsed) {
        if (parsed.format().hasKeys()) LATEST.put(file, parsed);
    }

    /** Works like {@link StoredRelease#parse}, for a caller that needs only keys and values. */
    public static Document parse(Coordinate file, StoredRelease stored, ParseLimits limits) {
        Document known = LATEST.getIfPresent(file);
        if (known != null
                && known.format() == stored.formatOf(file.file())
                && known.bytes().equals(stored.release().text())) return known.copy();
        Document parsed = stored.parse(file.file(), limits);
        offer(file, parsed);
        return parsed;
    }
}
