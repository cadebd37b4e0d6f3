package dev.attune.config.resolve;

import dev.attune.config.format.ParseMeter;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Placeholders;

/**
 * Limits the memory that placeholders, references and imports expand to. They repeat a value at each use, so the size of a file does not
 * limit the result. Reads have higher limits than releases, so that stored files stay readable. Not thread-safe.
 */
public final class ExpansionLimit {
    private final long bytesMax;
    private long bytes;
    private long peakBytes;

    private ExpansionLimit(int heapDivisor) {
        bytesMax = ParseMeter.heapBytes() / heapDivisor;
    }

    /** Returns the limit for the placeholders and references of a new release. */
    static ExpansionLimit forRelease() {
        return new ExpansionLimit(16);
    }

    /** Returns the limit for the values that one read resolves or merges. */
    public static ExpansionLimit forResolvedValues() {
        return new ExpansionLimit(8);
    }

    /** Returns the limit for stored files with their references and imports in place. */
    public static ExpansionLimit forStoredFiles() {
        return new ExpansionLimit(3);
    }

    /** Counts text and the copies that a response makes of it. */
    public void countText(long characters) {
        count(Placeholders.CHARACTER_BYTES * characters);
    }

    /** Counts memory that is about to be allocated, or fails with {@code TOO_LARGE}. A negative amount releases memory. */
    public void count(long more) {
        bytes += more;
        if (bytes > bytesMax)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "With placeholders, references and imports expanded, the values need more than " + bytesMax
                            + " bytes of memory (derived from ATTUNE_HEAP).");
        if (bytes <= peakBytes) return;
        ParseMeter.count(bytes - peakBytes);
        peakBytes = bytes;
    }
}
