package dev.attune.storage.revisions;

/**
 * The limits of an {@link MvRevisionStore}.
 *
 * @param cacheMebibytes the size of the page cache, 1..4096 MiB
 * @param writeBytes the bytes of records that may accumulate in memory before they are written to the file; about this
 *     much is applied again after a process crash
 * @param writeBatches the maximum number of batches that may accumulate
 */
public record RevisionOptions(int cacheMebibytes, int writeBytes, int writeBatches) {
    public RevisionOptions {
        check("cacheMebibytes", cacheMebibytes, 1, 4096);
        check("writeBytes", writeBytes, 1, 1 << 30);
        check("writeBatches", writeBatches, 1, 1 << 30);
    }

    /**
     * Returns the defaults: a cache of 4 MiB, and a write after 256 KiB or 20,000 batches.
     *
     * <p>The kernel caches the file too. Every written page passes through this cache, and in a larger one it would live long enough to
     * reach the old generation.
     *
     * <p>The apply thread waits while pages are written: at most 3 ms per commit with 256 KiB, but up to 28 ms with 2 MiB, for a file only
     * 9% smaller.
     */
    public static RevisionOptions defaults() {
        return new RevisionOptions(4, 256 << 10, 20_000);
    }

    private static void check(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + min + ".." + max + ")");
        }
    }
}
