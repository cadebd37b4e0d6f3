package dev.attune.store;

/**
 * The limits of a store. The two request limits affect the replicated state, so they must be equal on every member.
 *
 * @param recentBytesMax the size of the newest history that is cached for live watches, in bytes
 * @param requestsMax the number of applied requests to retain (G4); the oldest are evicted first
 * @param requestResultBytesMax the total size of their retained results; the oldest are dropped first
 */
public record StoreOptions(long recentBytesMax, int requestsMax, long requestResultBytesMax) {
    /** The default size of the recent history. */
    public static final int RECENT_BYTES = 8 << 20;

    public static final StoreOptions DEFAULT = withRecentBytes(RECENT_BYTES);

    public StoreOptions {
        if (recentBytesMax < 0)
            throw new IllegalArgumentException("recentBytesMax: " + recentBytesMax + " (expected: >= 0)");
        if (requestsMax < 1) throw new IllegalArgumentException("requestsMax: " + requestsMax + " (expected: >= 1)");
        if (requestResultBytesMax < 0)
            throw new IllegalArgumentException("requestResultBytesMax: " + requestResultBytesMax + " (expected: >= 0)");
    }

    /** Returns the options of a node. Every version retains 1,000,000 requests and 64 MiB of their results. */
    public static StoreOptions withRecentBytes(long recentBytesMax) {
        return new StoreOptions(recentBytesMax, 1_000_000, 64L << 20);
    }
}
