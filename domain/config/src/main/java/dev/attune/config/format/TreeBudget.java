package dev.attune.config.format;

import com.fasterxml.jackson.databind.JsonNode;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** Limits the trees of one document by the size of the heap. Dotted keys and profiles can make them far larger than the text. Not thread-safe. */
final class TreeBudget {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    // An edit or a comparison holds several trees at once, and a node needs 64 MiB for itself.
    private static final long BYTES_MAX = Math.max(HEAP_BYTES / 2, HEAP_BYTES - (64 << 20)) / 8;
    private static final int CONTAINER_BYTES = 240;
    private static final int ENTRY_BYTES = 50;

    private long bytes;

    /** Counts maps or lists that are about to be created, or fails with {@code TOO_LARGE}. */
    void countContainers(long count) {
        bytes += count * CONTAINER_BYTES;
        if (bytes > BYTES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The structure of the file needs more than " + BYTES_MAX
                            + " bytes, the limit for this heap size. Use less nesting or fewer profiles, or raise ATTUNE_HEAP.");
    }

    /** Returns a deep copy, after counting it. */
    JsonNode copy(JsonNode tree) {
        count(tree);
        return tree.deepCopy();
    }

    private void count(JsonNode node) {
        if (!node.isContainerNode()) return;
        bytes += (long) ENTRY_BYTES * node.size();
        countContainers(1);
        node.forEach(this::count);
    }
}
