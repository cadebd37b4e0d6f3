package dev.attune.storage.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Writes a file from its start, and fsyncs it in steps. The log's fsyncs wait for whatever the disk was given before them, so one fsync of a
 * large file would stop all writes. The caller makes the last fsync, and closes the file.
 */
public final class LargeFileOutput extends OutputStream {
    /** The amount that a disk writes in a few milliseconds, or a slow one in 30. */
    public static final int STEP_BYTES = 4 << 20;

    private final DiskFile file;
    private long position;
    private long synced;

    public LargeFileOutput(DiskFile file) {
        this.file = file;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        write(ByteBuffer.wrap(bytes, offset, length));
    }

    public void write(ByteBuffer bytes) throws IOException {
        if (position - synced >= STEP_BYTES) {
            file.force();
            synced = position;
        }
        int length = bytes.remaining();
        file.write(bytes, position);
        position += length;
    }
}
