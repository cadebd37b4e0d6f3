package dev.attune.storage.log;

import dev.attune.storage.disk.Disk;
import dev.attune.storage.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Records the newest segment and its fsynced length in a separate file. Without it, a log that has lost its newest
 * segment or last blocks would look like an intact, shorter log.
 *
 * <p>The file may lag behind the log, but is never ahead: a new segment is durable before its number is written, and an
 * end offset is written after the fsync. A number is fsynced before anything in its segment is relied on; an end offset
 * gets no fsync of its own. Two slots are written alternately, so that a torn write leaves the previous value.
 */
final class SyncedEnd implements Closeable {
    static final String NAME = "synced-end";

    private static final long MAGIC = 0x41_54_54_55_4e_45_4e_44L; // ATTUNEND
    private static final int SLOT_BYTES = 28;
    private static final int SLOT_DISTANCE = 4096;

    private final DiskFile file;
    private final ByteBuffer slot = ByteBuffer.allocateDirect(SLOT_BYTES);
    private final CRC32C crc = new CRC32C();
    private int next;

    private SyncedEnd(DiskFile file, int next) {
        this.file = file;
        this.next = next;
    }

    /** The stored position. {@code number} is 0 if there is none. */
    record Position(long number, long end) {
        private boolean atLeast(Position other) {
            return number > other.number || number == other.number && end >= other.end;
        }
    }

    /** Opens the file, or creates it durably. The log's segments must already be durable. */
    static SyncedEnd open(Disk disk, Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        boolean there = disk.list(directory).contains(NAME);
        DiskFile file = there ? disk.open(path) : disk.create(path);
        try {
            if (!there) disk.syncDirectory(directory);
            return new SyncedEnd(file, read(file, 0).atLeast(read(file, 1)) ? 1 : 0);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Reads the position stored in {@code directory}; null if the file does not exist. */
    static @Nullable Position in(Disk disk, Path directory) throws IOException {
        if (!disk.list(directory).contains(NAME)) return null;
        try (DiskFile file = disk.open(directory.resolve(NAME))) {
            Position first = read(file, 0);
            Position second = read(file, 1);
            return first.atLeast(second) ? first : second;
        }
    }

    /** Records that the segment is fsynced up to {@code end}. */
    void write(long number, long end) throws IOException {
        slot.clear();
        slot.putLong(MAGIC).putLong(number).putLong(end);
        slot.putInt(check(slot, crc)).flip();
        file.write(slot, (long) next * SLOT_DISTANCE);
        next = 1 - next;
    }

    /** Fsyncs the recorded position. */
    void force() throws IOException {
        file.force();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private static Position read(DiskFile file, int which) throws IOException {
        ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
        if (file.read(slot, (long) which * SLOT_DISTANCE) < SLOT_BYTES
                || slot.getLong(0) != MAGIC
                || slot.getInt(SLOT_BYTES - 4) != check(slot, new CRC32C())) return new Position(0, 0);
        return new Position(slot.getLong(8), slot.getLong(16));
    }

    private static int check(ByteBuffer slot, CRC32C crc) {
        crc.reset();
        crc.update(slot.duplicate().position(0).limit(SLOT_BYTES - 4));
        return (int) crc.getValue();
    }
}
