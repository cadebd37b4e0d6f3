package dev.attune.services.base.keyspace;

import dev.attune.http.Request;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/**
 * The consistency level of a read.
 *
 * @param linearizable whether a quorum confirms that the read sees every acknowledged write
 * @param minRevision for other reads, the revision that this member waits for first; 0 for no wait
 */
public record ReadLevel(boolean linearizable, long minRevision) {
    /** Sees everything acknowledged before the read began; the default. */
    public static final ReadLevel LINEARIZABLE = new ReadLevel(true, 0);

    /** Reads this member's state, which may lag. The response includes its revision. */
    public static final ReadLevel STALE = new ReadLevel(false, 0);

    public static ReadLevel atLeast(long revision) {
        return new ReadLevel(false, revision);
    }

    /** Reads the level from {@code ?consistency=} and {@code ?minRevision=}. The route must declare both. */
    public static ReadLevel of(Request request) {
        long minRevision = request.queryLong("minRevision", 0);
        String word = request.query("consistency").orElse(minRevision > 0 ? "stale" : "linearizable");
        if (word.equals("stale")) return minRevision > 0 ? atLeast(minRevision) : STALE;
        if (word.equals("linearizable")) return LINEARIZABLE;
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT, "consistency: not understood (expected: linearizable or stale)");
    }
}
