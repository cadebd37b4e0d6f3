package dev.attune.server.state;

import dev.attune.storage.disk.DiskRoom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs when the disk is almost full, and when it has space again. */
public final class FullDiskMonitor {
    /** The interval of {@link #poll}. */
    public static final long EVERY_SECONDS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(FullDiskMonitor.class);
    private static final long START_BYTES = 64L << 20;

    private final DiskRoom room;
    private boolean reported;

    public FullDiskMonitor(DiskRoom room) {
        this.room = room;
    }

    /** Called by one thread at a time. */
    public void poll() {
        boolean low = room.low();
        if (low && !reported)
            LOG.warn("event=disk-almost-full effect=\"writes are refused\" reason=\"{}\"", room.message());
        if (!low && reported) LOG.info("event=disk-has-room effect=\"writes are accepted again\"");
        reported = low;
    }

    /** Returns the error for a start that failed on a full disk, or else the failure itself. */
    public static <E extends Exception> E explained(Path directory, E failure) throws IOException {
        Path there = directory.toAbsolutePath();
        while (!Files.exists(there) && there.getParent() != null) there = there.getParent();
        DiskRoom room = DiskRoom.at(there);
        if (room.has(START_BYTES)) return failure;
        throw new IOException("no room to start: " + room.message(), failure);
    }
}
