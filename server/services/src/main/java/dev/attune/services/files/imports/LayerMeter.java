package dev.attune.services.files.imports;

import dev.attune.config.resolve.Layer;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.PackedKeys;
import dev.attune.services.base.memory.NodeLimits;

/** Limits the parsed files that the check of one release holds at once. Not thread-safe. */
public final class LayerMeter {
    // Two strings and an entry in each of two maps.
    private static final int KEY_BYTES = 180;
    // Two strings and a map entry.
    private static final long LAYER_KEY_BYTES = 128;

    private static final long NODE_BYTES = 64L << 20;
    private static final long SMALL_HEAP_BYTES = 23L << 20;

    // The rest of a heavy request's memory is for parsing the next file.
    private final long bytesMax = Math.max(SMALL_HEAP_BYTES, (NodeLimits.heapBytes() - NODE_BYTES) / 5);
    private long bytes;

    /** Counts a layer and returns it, or fails with {@code TOO_LARGE}. */
    public Layer count(Layer layer) {
        bytes += estimateBytes(layer);
        if (bytes <= bytesMax) return layer;
        throw new AttuneException(
                ErrorCode.TOO_LARGE,
                "The files that this release depends on need more than " + bytesMax
                        + " bytes of memory (derived from ATTUNE_HEAP).");
    }

    static long estimateBytes(Layer layer) {
        return LAYER_KEY_BYTES * layer.keys().size() + PackedKeys.countCharacters(layer.keys());
    }

    static long estimateBytes(String key, String value) {
        return (long) KEY_BYTES + key.length() + value.length();
    }
}
