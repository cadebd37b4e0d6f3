package dev.attune.facades;

import dev.attune.services.base.memory.NodeLimits;

/** Limits a response that lists the contents of many files. */
public final class ContentListLimit {
    private static final long CHARACTERS_MAX = 24 << 20;
    // A character takes up to two bytes in the list, and three more in the encoded response.
    private static final int HEAP_DIVISOR = 20;

    private ContentListLimit() {}

    /** Returns how many characters the list may have on this node. */
    public static long charactersMax() {
        return Math.min(CHARACTERS_MAX, NodeLimits.heapBytes() / HEAP_DIVISOR);
    }
}
