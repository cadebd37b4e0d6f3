package dev.attune.facades.openfeature;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import dev.attune.facades.ServedText;
import dev.attune.http.Json;
import dev.attune.http.memory.Caches;
import dev.attune.http.memory.HeapSizes;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.flags.Bucketing;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses each flag file once for all callers, and counts the files that watches retain in the memory budget. Thread-safe. */
final class FlagCache {
    private static final int UNWATCHED_MAX = 64;
    // A file counts as at least this multiple of its text, and as more if its JSON is dense.
    private static final int WEIGHT = 16;

    private final Bucketing bucketing;
    private final MemoryPool share;
    private final Reservation held;
    private final Cache<HashCode, Parsed> recent = Caches.createSoft(UNWATCHED_MAX);
    // One file is parsed at a time. Lookups and releases do not wait for it.
    private final Object parsing = new Object();
    // Guarded by this.
    private final Map<HashCode, Parsed> watched = new HashMap<>();
    private final Multiset<HashCode> watchers = HashMultiset.create();
    private long watchedBytes;

    /**
     * A parsed flag file.
     *
     * @param digest identifies the bucketing and the served text, which depends on the caller's permission to read secrets
     * @param bytes the estimated memory
     */
    record Parsed(HashCode digest, FlagSet flags, long bytes) {}

    FlagCache(Bucketing bucketing, MemoryPool share) {
        this.bucketing = bucketing;
        this.share = share;
        this.held = share.reservation();
    }

    /** Returns the flags in an update, or fails with {@code TOO_LARGE} if the heap is too small for them. */
    Parsed parse(ConfigUpdate update) {
        String text = update.files().isEmpty()
                ? FlagSet.EMPTY.text()
                : ServedText.of(update.files().get(0));
        if ((long) text.length() * WEIGHT > share.idleLimit())
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The flag file has more than " + share.idleLimit() / WEIGHT
                            + " characters, this node's limit (derived from ATTUNE_HEAP).");
        HashCode digest = Hashing.sha256()
                .newHasher()
                .putString(bucketing.name(), StandardCharsets.UTF_8)
                .putString(text, StandardCharsets.UTF_8)
                .hash();
        Parsed parsed = find(digest);
        if (parsed != null) return parsed;
        synchronized (parsing) {
            parsed = find(digest);
            if (parsed != null) return parsed;
            long treeBytes = HeapSizes.estimate(text) + Json.estimateTreeBytes(Bytes.utf8(text));
            if (treeBytes > share.idleLimit())
                throw new AttuneException(
                        ErrorCode.TOO_LARGE,
                        "The parsed flag file needs more than " + share.idleLimit()
                                + " bytes, this node's limit (derived from ATTUNE_HEAP).");
            FlagSet flags = FlagSet.parse(text, bucketing);
            long bytes = Math.max((long) text.length() * WEIGHT, treeBytes);
            parsed = new Parsed(digest, flags, bytes + flags.estimateCompiledBytes());
            recent.put(digest, parsed);
            return parsed;
        }
    }

    private synchronized @Nullable Parsed find(HashCode digest) {
        return watched.containsKey(digest) ? watched.get(digest) : recent.getIfPresent(digest);
    }

    /**
     * Counts a file until it is released, or fails with {@code OVERLOADED}.
     *
     * @param replaced the watch's previous version of the file, which is released on success
     */
    synchronized void retain(Parsed file, @Nullable Parsed replaced) {
        if (!watched.containsKey(file.digest)) {
            if (watchedBytes + file.bytes - (replaced == null ? 0 : replaced.bytes) > share.limit())
                throw share.refusal();
            watched.put(file.digest, file);
            watchedBytes += file.bytes;
            held.resize(watchedBytes);
        }
        watchers.add(file.digest);
        if (replaced != null) release(replaced);
    }

    synchronized void release(Parsed file) {
        watchers.remove(file.digest);
        if (watchers.contains(file.digest)) return;
        watched.remove(file.digest);
        watchedBytes -= file.bytes;
        held.resize(watchedBytes);
    }
}
