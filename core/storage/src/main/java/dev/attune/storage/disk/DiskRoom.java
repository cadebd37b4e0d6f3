package dev.attune.storage.disk;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks the free space of a file system, with thresholds that let a node degrade in order as the disk fills. First new
 * data is refused, then any write that can be deferred. The rest is reserved for votes and for writes that were already
 * promised.
 *
 * <p>Thread-safe.
 */
public final class DiskRoom {
    /** With less free space, a startup or a write of the state may fail to complete. */
    private static final long LEAST_BYTES = 4L << 20;

    private static final long RESERVE_BYTES_MIN = 64L << 20;
    private static final long RESERVE_BYTES_MAX = 256L << 20;
    private static final long FRESH_MILLIS = 20;

    private final Path directory;
    private final LongSupplier usable;
    private final long reserveBytes;
    private final long freshMillis;
    private volatile Measured last;

    private record Measured(long nanos, long bytes) {}

    /** Creates a tracker that calls {@code usable} about once every {@code freshMillis} at most. */
    public DiskRoom(Path directory, LongSupplier usable, long reserveBytes, long freshMillis) {
        this.directory = directory;
        this.usable = usable;
        this.reserveBytes = reserveBytes;
        this.freshMillis = freshMillis;
        this.last = new Measured(System.nanoTime(), usable.getAsLong());
    }

    /**
     * Returns a tracker for the file system of an existing directory. The reserve is a sixteenth of its size, at most
     * 256 MiB and at least 64 MiB, but never more than a quarter.
     */
    public static DiskRoom at(Path directory) {
        long total = directory.toFile().getTotalSpace();
        // A file system that does not report its size does not report its free space either.
        if (total == 0) return endless();
        long reserve = Math.min(RESERVE_BYTES_MAX, Math.max(total / 16, Math.min(RESERVE_BYTES_MIN, total / 4)));
        return new DiskRoom(directory, () -> directory.toFile().getUsableSpace(), reserve, FRESH_MILLIS);
    }

    /** Returns a tracker with unlimited space, for simulated disks. */
    public static DiskRoom endless() {
        return new DiskRoom(Path.of(""), () -> Long.MAX_VALUE, 0, Long.MAX_VALUE);
    }

    /** Returns whether the reserve is in use. New data must then be refused. */
    public boolean low() {
        return bytes() < reserveBytes;
    }

    /** Returns whether the reserve can still take rollbacks and settings, and then deletes before space is {@link #scarce}. */
    public boolean hasSpareReserve() {
        return bytes() >= reserveBytes / 16 * 9;
    }

    /**
     * Returns whether half of the reserve is used. Writes that can be deferred, such as entries from peers and
     * snapshots, must then be refused.
     */
    public boolean scarce() {
        return bytes() < reserveBytes / 2;
    }

    /** Returns whether {@code bytes} more fit, with a small margin. */
    public boolean has(long bytes) {
        return bytes() - LEAST_BYTES >= bytes;
    }

    /** Returns a stream that writes to {@code out}, and fails once space is {@link #scarce}. */
    public OutputStream sparing(OutputStream out) {
        return new FilterOutputStream(out) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (scarce()) throw new NoRoomException(message());
                out.write(bytes, offset, length);
            }

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void close() throws IOException {
                // The caller owns the underlying stream.
                flush();
            }
        };
    }

    /** Returns an error message that describes the shortage and its remedy. */
    public String message() {
        return "the disk of " + directory.toAbsolutePath() + " is almost full: " + (bytes() >> 20)
                + " MB are left, and the last " + (reserveBytes >> 20)
                + " MB are reserved. Writes resume when it has more space";
    }

    private long bytes() {
        Measured known = last;
        long now = System.nanoTime();
        if (now - known.nanos() < TimeUnit.MILLISECONDS.toNanos(freshMillis)) return known.bytes();
        Measured measured = new Measured(now, usable.getAsLong());
        last = measured;
        return measured.bytes();
    }

    /** Thrown when a write that can be deferred is refused for lack of disk space. */
    public static final class NoRoomException extends IOException {
        private static final long serialVersionUID = 1L;

        NoRoomException(String message) {
            super(message);
        }
    }
}
