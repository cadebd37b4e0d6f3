package dev.attune.storage.log;

import dev.attune.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** One file of the log. Its records are contiguous and are never overwritten. */
final class Segment {
    private static final int FIRST_READ_BYTES = 4096;

    final long number;
    final Path path;
    final DiskFile file;
    final long fileBytes;
    final int salt;

    /** The number of live entries in this segment. Guarded by the log's state lock. */
    long live;

    Segment(SegmentHeader header, Path path, DiskFile file) {
        this.number = header.number();
        this.fileBytes = header.fileBytes();
        this.salt = header.salt();
        this.path = path;
        this.file = file;
    }

    /** Packs a segment number and an offset into one number, which increases along the log. */
    static long position(long number, long offset) {
        return number << 32 | offset;
    }

    static long numberOf(long position) {
        return position >>> 32;
    }

    static long offsetOf(long position) {
        return position & 0xffff_ffffL;
    }

    /** Reads and verifies the entry at {@code offset}. */
    LogRecord readEntry(long offset, long index) throws IOException {
        ByteBuffer buffer = read(offset, FIRST_READ_BYTES);
        if (buffer.limit() >= RecordFormat.HEADER_BYTES) {
            long size = RecordFormat.HEADER_BYTES + (long) buffer.getInt(8);
            if (size > buffer.limit() && size <= fileBytes - offset) buffer = read(offset, (int) size);
        }
        LogRecord entry = entryIn(buffer, 0, index);
        if (entry == null)
            throw new DamagedLogException(path, offset, index, index, "the entry read back is not the one written");
        return entry;
    }

    /** Returns the entry whose record begins at {@code start}, or null if that is corrupt or has another index. */
    @Nullable LogRecord entryIn(ByteBuffer buffer, int start, long index) {
        if (!RecordFormat.intact(buffer, start, salt, new CRC32C())
                || buffer.get(start + 12) != RecordFormat.ENTRY
                || buffer.getLong(start + RecordFormat.HEADER_BYTES) != index) return null;
        int body = start + RecordFormat.HEADER_BYTES;
        byte[] payload = new byte[buffer.getInt(start + 8) - RecordFormat.ENTRY_HEADER_BYTES];
        buffer.get(body + RecordFormat.ENTRY_HEADER_BYTES, payload);
        return new LogRecord(buffer.getLong(body), buffer.getLong(body + 8), buffer.get(start + 13), payload);
    }

    /** Reads {@code bytes} bytes, or fewer at the end of the file. */
    ByteBuffer read(long offset, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(bytes, fileBytes - offset));
        file.read(buffer, offset);
        return buffer.flip();
    }
}
