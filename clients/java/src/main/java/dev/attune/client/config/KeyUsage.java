package dev.attune.client.config;

import dev.attune.model.config.KeyStatus;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Records how the application reads its keys, to infer whether a changed value is used. Thread-safe. */
final class KeyUsage {
    private static final int KEYS_MAX = 20_000;

    // The snapshot in which each key was last read, as a count of snapshots.
    private final Map<String, Long> lastRead = new ConcurrentHashMap<>();
    private final Set<String> followed = ConcurrentHashMap.newKeySet();
    private final AtomicLong generation = new AtomicLong();
    private volatile boolean untracked;

    private final Runnable onWiderUse;

    /** @param onWiderUse called when keys that were not read may have come into use */
    KeyUsage(Runnable onWiderUse) {
        this.onWiderUse = onWiderUse;
    }

    /** The kinds of read. */
    enum Read {
        /** The key was never read before. */
        FIRST,
        /** The key is read in a second snapshot, which shows that the application follows it. */
        AGAIN,
        /** The read adds no knowledge. */
        KNOWN
    }

    /** Records a read. A repeated read of one snapshot costs one lookup. */
    Read recordRead(String key) {
        long now = generation.get();
        Long last = lastRead.get(key);
        if (last != null && last == now) return Read.KNOWN;
        if (last == null && lastRead.size() >= KEYS_MAX) {
            untracked = true;
            return Read.KNOWN;
        }
        if (lastRead.put(key, now) == null) return Read.FIRST;
        return followed.add(key) ? Read.AGAIN : Read.KNOWN;
    }

    /** Records that a handle, a bound record or a key listener delivers every new value of the key. */
    void recordFollowed(String key) {
        if (followed.size() < KEYS_MAX && followed.add(key)) onWiderUse.run();
    }

    /** Records that the application has access to whole snapshots or files, where reads cannot be observed. */
    void recordUntrackedAccess() {
        if (untracked) return;
        untracked = true;
        onWiderUse.run();
    }

    /** Starts the next snapshot and returns its generation. */
    long advance() {
        return generation.incrementAndGet();
    }

    boolean isUntracked() {
        return untracked;
    }

    /** Returns the keys that were read or are followed, in order. */
    Set<String> listUsedKeys() {
        Set<String> keys = new TreeSet<>(followed);
        keys.addAll(lastRead.keySet());
        return keys;
    }

    Set<String> readKeys() {
        return lastRead.keySet();
    }

    /** Returns the status of a key that changed in the snapshot of generation {@code changedIn}. */
    KeyStatus infer(String key, long changedIn) {
        Long last = lastRead.get(key);
        if (followed.contains(key) || (last != null && last >= changedIn))
            return new KeyStatus(key, KeyStatus.Effect.LIVE);
        if (last != null) return new KeyStatus(key, KeyStatus.Effect.UNKNOWN, "read before the change, not since");
        return new KeyStatus(key, untracked ? KeyStatus.Effect.UNKNOWN : KeyStatus.Effect.NOT_READ);
    }
}
