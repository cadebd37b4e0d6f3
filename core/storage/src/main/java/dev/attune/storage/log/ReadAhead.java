package dev.attune.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads entries from their segments. A sequential reader, such as the replay at startup or for a lagging member, gets
 * many entries per system call. Records are never overwritten, so prefetched data is either correct or fails its
 * checksum. Thread-safe.
 */
final class ReadAhead {
    private static final int WINDOW_BYTES = 64 << 10;

    // Both are only hints: a race between threads just causes extra reads.
    private volatile long expectedIndex;
    private volatile @Nullable Window window;

    private record Window(Segment segment, long offset, ByteBuffer bytes) {
        /** Returns the entry, or null if the window does not contain all of it. */
        @Nullable LogRecord entry(Segment in, long at, long index) {
            if (in != segment || at < offset || at - offset >= bytes.limit()) return null;
            return segment.entryIn(bytes.duplicate(), (int) (at - offset), index);
        }
    }

    /** As {@link Segment#readEntry}. */
    LogRecord entry(Segment segment, long offset, long index) throws IOException {
        boolean inOrder = index == expectedIndex;
        expectedIndex = index + 1;
        Window known = window;
        LogRecord found = known == null ? null : known.entry(segment, offset, index);
        if (found == null && inOrder) {
            known = new Window(segment, offset, segment.read(offset, WINDOW_BYTES));
            window = known;
            found = known.entry(segment, offset, index);
        }
        return found != null ? found : segment.readEntry(offset, index);
    }
}
