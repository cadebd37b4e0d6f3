package dev.attune.config.format;

import org.jspecify.annotations.Nullable;

/** The memory that all parsers of a process share. A node provides it through {@link ParseMeter#install}. */
public interface ParseMemory {
    /** Returns the heap size from which the limits of a single file are derived. */
    long heapBytes();

    /** Fails with {@code OVERLOADED} if a text of this size should not be parsed now. */
    void admit(long textBytes);

    /**
     * Opens the account of one operation.
     *
     * @param waits whether the operation waits for memory, and so is never refused
     */
    Account open(boolean waits);

    /** The memory of one operation. Used by one thread. */
    interface Account {
        /** Counts memory that is about to be allocated. If there is none, this waits or fails with {@code OVERLOADED}. */
        void add(long bytes);

        /** @param result the memory stays counted while this object is reachable; null releases it at once */
        void close(@Nullable Object result);
    }
}
