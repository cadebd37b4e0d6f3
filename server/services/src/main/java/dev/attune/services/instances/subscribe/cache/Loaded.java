package dev.attune.services.instances.subscribe.cache;

import dev.attune.config.resolve.FileName;
import dev.attune.http.memory.MemoryBudget;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A release that subscribers need. Its parsed form is in the {@link FileCache}, and is read again after an eviction. Thread-safe. */
public final class Loaded {
    private final FileCache.Slot<ParsedRelease> slot;
    private final Supplier<ParsedRelease> reload;
    private final List<FileName> imports;
    private final long bytes;
    // Null until the release is parsed.
    private volatile @Nullable Boolean refers;

    public Loaded(ParsedRelease parsed, FileCache cache, Supplier<ParsedRelease> reload) {
        this.reload = reload;
        this.imports = parsed.layer() == null ? List.of() : parsed.layer().imports();
        this.refers = parsed.refers();
        this.bytes = parsed.bytes();
        this.slot = cache.slot();
        slot.set(parsed, bytes);
    }

    /** Creates a release without imports that is parsed when a subscriber first needs it. */
    public Loaded(int textBytes, FileCache cache, Supplier<ParsedRelease> reload) {
        this.reload = reload;
        this.imports = List.of();
        this.bytes = (long) textBytes * MemoryBudget.PARSE_WEIGHT;
        this.slot = cache.slot();
    }

    public ParsedRelease parsed() {
        ParsedRelease parsed = slot.get();
        if (parsed == null) {
            parsed = reload.get();
            slot.set(parsed, parsed.bytes());
        }
        return parsed;
    }

    /** Returns the parsed form if it is in the cache. */
    public @Nullable ParsedRelease findParsed() {
        return slot.get();
    }

    public List<FileName> imports() {
        return imports;
    }

    /** Returns whether a value holds a placeholder. */
    public boolean refers() {
        Boolean known = refers;
        if (known == null) refers = known = parsed().refers();
        return known;
    }

    /** Returns the estimated size of the parsed form. */
    public long bytes() {
        return bytes;
    }

    /** Frees the parsed form of a release that nobody is served any more. */
    public void evict() {
        slot.clear();
    }
}
