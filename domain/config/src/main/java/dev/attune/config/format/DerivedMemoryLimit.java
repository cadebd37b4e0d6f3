package dev.attune.config.format;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/**
 * Limits what is derived from one parsed file, and reports it to the {@link ParseMeter}. A path, tag or profile that is written once can be
 * copied for each key, so the size of the file does not limit the result. Not thread-safe.
 */
public final class DerivedMemoryLimit {

    private final String work;
    private final long bytesMax;
    private long bytes;

    /** @param work the subject of the error message, such as "Editing the keys" */
    public DerivedMemoryLimit(String work, int heapDivisor) {
        this.work = work;
        this.bytesMax = ParseMeter.heapBytes() / heapDivisor;
    }

    /** Counts memory that is about to be allocated, or fails with {@code TOO_LARGE}. */
    public void count(long more) {
        bytes += more;
        if (bytes > bytesMax)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    work + " of this file needs more than " + bytesMax + " bytes of memory. Split the file"
                            + ParseMeter.describeHeapOption() + ".");
        ParseMeter.count(more);
    }
}
