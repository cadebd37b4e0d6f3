package dev.attune.http;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Collects small output in one pass. Large output is only counted in the first pass and written into an array of its exact size in the
 * second, which needs a third of the memory of a growing buffer. Not thread-safe.
 */
final class TwoPassOutput extends OutputStream {
    private static final int ONE_PASS_BYTES_MAX = 1 << 20;

    // A value can hold the same string many times, so its memory does not limit its JSON.
    private static final long BYTES_MAX = Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 4);

    private byte[] bytes = new byte[0];
    private int size;

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) {
        int end = Math.addExact(size, length);
        if (end > BYTES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The response has more than " + BYTES_MAX
                            + " bytes, this node's limit (derived from ATTUNE_HEAP).");
        if (end > bytes.length && end <= ONE_PASS_BYTES_MAX)
            bytes = Arrays.copyOf(bytes, Math.max(end, Math.min(ONE_PASS_BYTES_MAX, 2 * size)));
        if (end <= bytes.length) System.arraycopy(from, offset, bytes, size, length);
        size = end;
    }

    /** Returns whether the same output must be written again. */
    boolean rewindIfIncomplete() {
        if (size <= bytes.length) return false;
        RequestMemory.announce(size);
        bytes = new byte[size];
        size = 0;
        return true;
    }

    byte[] toArray() {
        if (size > bytes.length) throw new IllegalStateException("the output grew between the passes");
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }
}
