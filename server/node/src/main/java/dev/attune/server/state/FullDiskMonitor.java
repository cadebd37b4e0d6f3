package dev.attune.server.state;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.storage.disk.DiskRoom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs when the disk is almost full, and transfers leadership, because this leader would refuse every write. Leadership
 * rotates until it reaches a member with free space. Each member transfers it at most once a minute, because reads wait
 * for every election.
 */
public final class FullDiskMonitor {
    /** The interval of {@link #poll}. */
    public static final long EVERY_SECONDS = 10;

    private static final int POLLS_BETWEEN_TRANSFERS = 6;

    private static final Logger LOG = LoggerFactory.getLogger(FullDiskMonitor.class);
    private static final long START_BYTES = 64L << 20;

    private final DiskRoom room;
    private final ReplicatedLog log;
    private boolean reported;
    private int waiting;

    public FullDiskMonitor(DiskRoom room, ReplicatedLog log) {
        this.room = room;
        this.log = log;
    }

    /** Called by one thread at a time. */
    public void poll() {
        boolean low = room.low();
        if (low && !reported)
            LOG.warn("event=disk-almost-full effect=\"writes are refused\" reason=\"{}\"", room.message());
        if (!low && reported) LOG.info("event=disk-has-room effect=\"writes are accepted again\"");
        reported = low;
        if (waiting > 0) waiting--;
        LogStatus status = log.status();
        if (!low || waiting > 0 || !status.isLeader()) return;
        waiting = POLLS_BETWEEN_TRANSFERS;
        next(status).ifPresent(to -> log.transferLeadership(to).exceptionally(refused -> null));
    }

    private static Optional<MemberId> next(LogStatus status) {
        TreeSet<MemberId> others = new TreeSet<>(status.membership().keepers());
        others.remove(status.self());
        if (others.isEmpty()) return Optional.empty();
        MemberId after = others.higher(status.self());
        return Optional.of(after == null ? others.first() : after);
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
