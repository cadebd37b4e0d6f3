package dev.attune.services.base.memory;

import dev.attune.config.format.ParseLimits;
import dev.attune.http.RequestMemory;

/** The limits that a node passes to parsers. */
public final class NodeLimits {
    /** A system property that replaces the heap size in the limits, so that a test can reach them with little data. */
    public static final String HEAP_PROPERTY = "attune.limits.heapBytes";

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    private static final String ADVICE = ", or raise the node's ATTUNE_HEAP";

    private NodeLimits() {}

    /** Returns the heap size from which the limits of a single file or list are derived. */
    public static long heapBytes() {
        return Long.getLong(HEAP_PROPERTY, HEAP_BYTES);
    }

    /** Returns the limits for parsing. A request that parses much with them may have to wait for a permit. */
    public static ParseLimits parsing() {
        return new ParseLimits(heapBytes(), ADVICE, false, RequestMemory::announce);
    }
}
