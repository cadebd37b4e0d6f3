package dev.attune.centre.files;

import dev.attune.config.resolve.Layer;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** Limits the parsed files that the check of one release holds at once. Not thread-safe. */
final class LayerMeter {
    // Two strings and an entry in each of two maps.
    private static final int KEY_BYTES = 180;

    private final long bytesMax = 2 * MemoryBudget.ofHeap().files().limit();
    private long bytes;

    /** Counts a layer and returns it, or fails with {@code TOO_LARGE}. */
    Layer count(Layer layer) {
        layer.keys().forEach((key, value) -> bytes += estimateBytes(key, value));
        if (bytes <= bytesMax) return layer;
        throw new AttuneException(
                ErrorCode.TOO_LARGE,
                "The files that this release depends on need more than " + bytesMax
                        + " bytes of memory (derived from ATTUNE_HEAP).");
    }

    static long estimateBytes(String key, String value) {
        return (long) KEY_BYTES + key.length() + value.length();
    }
}
