package dev.attune.services.files;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import dev.attune.http.RequestMemory;
import dev.attune.http.memory.Caches;
import dev.attune.model.Bytes;
import dev.attune.services.base.memory.NodeLimits;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The contents that were recently parsed for a change. Its comparison, dry run, draft and release each check every file, and
 * parsing is the largest part of that. Like the heap, the cache is shared by the whole process. Thread-safe.
 */
public final class ParsedContents {
    private static final int HEAP_DIVISOR = 32;
    private static final int DOCUMENT_BYTES = 1 << 10;
    private static final int KEY_BYTES = 150;

    private static final Cache<Key, Document> CACHE =
            Caches.createShortLived(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, ParsedContents::estimateBytes);

    /** @param checked whether the content has passed the checks of a new one */
    private record Key(String file, Format format, Bytes content, boolean checked) {}

    private ParsedContents() {}

    /** Works like {@link Document#storedOrBinary}. The result is for the caller alone. */
    public static Document parseStored(String file, Format format, Bytes content) {
        Key key = new Key(file, format, content, false);
        Document known = find(file, format, content);
        if (known == null) known = find(key);
        if (known != null) return known;
        Document parsed = Document.storedOrBinary(file, format, content, NodeLimits.parsing());
        retain(key, parsed);
        return parsed;
    }

    /** Retains a valid new content if it has no secret mark, so that encrypting it again would change nothing at any level. */
    public static void offer(Document parsed) {
        Key key = new Key(parsed.file(), parsed.format(), parsed.bytes(), true);
        if (CACHE.getIfPresent(key) == null) retain(key, parsed);
    }

    private static void retain(Key key, Document parsed) {
        if (parsed.format().hasKeys()
                && parsed.suppliedSecrets().isEmpty()
                && !parsed.text().toLowerCase(Locale.ROOT).contains(SecretSyntax.MARK)) CACHE.put(key, parsed.copy());
    }

    /** Returns a valid new content for the caller alone; null if it is not cached. */
    public static @Nullable Document find(String file, Format format, Bytes content) {
        return find(new Key(file, format, content, true));
    }

    private static @Nullable Document find(Key key) {
        Document parsed = CACHE.getIfPresent(key);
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
