package dev.attune.storage.log;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when fsynced data can no longer be read (G7). The log is left unchanged. The member must not vote with a
 * shortened log: it must fetch the missing entries from its peers, or restart under a new identity.
 */
public final class DamagedLogException extends IOException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param file the segment
     * @param offset the byte offset in the segment
     * @param firstIndex the lowest entry that may be affected
     * @param lastIndex the highest entry that may be affected; {@link Long#MAX_VALUE} if it is unknown
     * @param what a description of the problem
     */
    public DamagedLogException(Path file, long offset, long firstIndex, long lastIndex, String what) {
        super("log " + file + " is damaged at offset " + offset + ", entries " + firstIndex + ".."
                + (lastIndex == Long.MAX_VALUE ? "?" : Long.toString(lastIndex)) + ": " + what);
    }
}
