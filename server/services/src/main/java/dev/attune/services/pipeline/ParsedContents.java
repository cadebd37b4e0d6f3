package dev.attune.services.pipeline;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import dev.attune.http.memory.Caches;
import dev.attune.http.memory.RequestMemory;
import dev.attune.model.Bytes;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The small contents that were recently parsed for a change. Its comparison, dry run, draft and release each check every file, and
 * parsing is the largest part of that. Like the heap, the cache is shared by the whole process. Thread-safe.
 */
final class ParsedContents {
    private static final int HEAP_DIVISOR = 32;
    private static final int CONTENT_BYTES_MAX = 16 << 10;
    private static final int DOCUMENT_BYTES = 1 << 10;
    private static final int KEY_BYTES = 150;

    private static final Cache<Key, Document> CACHE =
            Caches.createShortLived(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, ParsedContents::estimateBytes);

    private record Key(String file, Format format, Bytes content) {}

    private ParsedContents() {}

    /** Retains a valid new content if it has no secret mark, so that encrypting it again would change nothing at any level. */
    static void offer(Document parsed) {
        Key key = new Key(parsed.file(), parsed.format(), parsed.bytes());
        if (parsed.bytes().size() > CONTENT_BYTES_MAX || CACHE.getIfPresent(key) != null) return;
        if (parsed.format().hasKeys()
                && parsed.suppliedSecrets().isEmpty()
                && !parsed.text().toLowerCase(Locale.ROOT).contains(SecretSyntax.MARK)) CACHE.put(key, parsed.copy());
    }

    /** Returns the parsed content for the caller alone; null if it is not cached. */
    static @Nullable Document find(String file, Format format, Bytes content) {
        Document parsed =
                content.size() > CONTENT_BYTES_MAX ? null : CACHE.getIfPresent(new Key(file, format, content));
        if (parsed == null) return null;
        // The caller derives as much from it as from a content that it has parsed.
        RequestMemory.announce(estimateBytes(parsed));
        return parsed.copy();
    }

    private static int estimateBytes(Document parsed) {
        long bytes = DOCUMENT_BYTES + 3L * parsed.bytes().size();
        for (Part part : parsed.documents())
            for (Map.Entry<String, String> each : part.keys().entrySet())
                bytes += KEY_BYTES
                        + 2L * (each.getKey().length() + each.getValue().length());
        return (int) Math.min(Integer.MAX_VALUE, bytes);
    }
}
