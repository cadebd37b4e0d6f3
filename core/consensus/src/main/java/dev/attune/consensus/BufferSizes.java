package dev.attune.consensus;

/** Sizes the caches and queues of the log and the state, so that they take the same part of a small heap as of the default heap. */
public final class BufferSizes {
    // What the JVM reports of 512 MiB, rounded down.
    private static final long DEFAULT_HEAP_BYTES = 480L << 20;

    private BufferSizes() {}

    /** Returns {@code size} for the default heap or a larger one, and down to a quarter of it for a smaller heap. */
    public static int scaleToHeap(int size) {
        long heap = Math.min(DEFAULT_HEAP_BYTES, Runtime.getRuntime().maxMemory());
        return (int) Math.max(size / 4, size * heap / DEFAULT_HEAP_BYTES);
    }
}
