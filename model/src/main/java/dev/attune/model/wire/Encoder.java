package dev.attune.model.wire;

import dev.attune.model.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes unsigned varints, fixed 64-bit numbers and length-prefixed bytes to a growing array. Not thread-safe.
 *
 * <p>Internal: public only for Attune's own modules.
 */
public final class Encoder {
    // A few small fields mostly follow a long value, and must not double the buffer.
    private static final int TAIL_BYTES = 32;

    // Its length takes one byte. If it is ASCII, it is written without a temporary copy.
    private static final int SHORT_TEXT_LENGTH = 127;

    private byte[] buffer;
    private int size;
    // One long value that did not fit. It belongs at this offset of the buffer, and is copied only into the result.
    private Bytes deferred = Bytes.EMPTY;
    private int deferredAt;

    public Encoder() {
        this(128);
    }

    public Encoder(int capacity) {
        buffer = new byte[Math.max(16, capacity)];
    }

    public Encoder byteValue(int value) {
        ensure(1);
        buffer[size++] = (byte) value;
        return this;
    }

    public Encoder bool(boolean value) {
        return byteValue(value ? 1 : 0);
    }

    /** Writes {@code value} as LEB128: 1 byte for 0..127, up to 10 for negative ones. */
    public Encoder varint(long value) {
        ensure(sizeOf(value));
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            buffer[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        buffer[size++] = (byte) rest;
        return this;
    }

    /** Returns the number of bytes that {@link #varint} writes. */
    public static int sizeOf(long value) {
        return (70 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }

    /** Returns the number of bytes that {@link #bytes(Bytes)} writes. */
    public static int sizeOf(Bytes value) {
        return sizeOf(value.size()) + value.size();
    }

    /** Writes 8 bytes, big-endian. */
    public Encoder fixed64(long value) {
        ensure(8);
        for (int shift = 56; shift >= 0; shift -= 8) buffer[size++] = (byte) (value >>> shift);
        return this;
    }

    /** Writes 4 bytes, big-endian. */
    public Encoder fixed32(int value) {
        ensure(4);
        for (int shift = 24; shift >= 0; shift -= 8) buffer[size++] = (byte) (value >>> shift);
        return this;
    }

    public Encoder bytes(Bytes value) {
        if (value.size() <= SHORT_TEXT_LENGTH || sizeOf(value) <= buffer.length - size || !deferred.isEmpty())
            return bytes(value.unsafeArray());
        varint(value.size());
        deferred = value;
        deferredAt = size;
        return this;
    }

    public Encoder bytes(byte[] value) {
        varint(value.length);
        return raw(value, 0, value.length);
    }

    public Encoder text(String value) {
        int length = value.length();
        if (length > SHORT_TEXT_LENGTH) return bytes(value.getBytes(StandardCharsets.UTF_8));
        ensure(1 + length);
        for (int i = 0; i < length; i++) {
            char c = value.charAt(i);
            if (c >= 0x80) return bytes(value.getBytes(StandardCharsets.UTF_8));
            buffer[size + 1 + i] = (byte) c;
        }
        buffer[size] = (byte) length;
        size += 1 + length;
        return this;
    }

    /** Writes bytes without a length prefix. */
    public Encoder raw(byte[] value, int offset, int length) {
        ensure(length);
        System.arraycopy(value, offset, buffer, size, length);
        size += length;
        return this;
    }

    public int size() {
        return size + deferred.size();
    }

    /** Returns what was written so far. A full buffer is not copied, since any further write replaces it. */
    public byte[] toArray() {
        if (deferred.isEmpty()) return size == buffer.length ? buffer : Arrays.copyOf(buffer, size);
        byte[] all = new byte[Math.addExact(size, deferred.size())];
        System.arraycopy(buffer, 0, all, 0, deferredAt);
        System.arraycopy(deferred.unsafeArray(), 0, all, deferredAt, deferred.size());
        System.arraycopy(buffer, deferredAt, all, deferredAt + deferred.size(), size - deferredAt);
        return all;
    }

    public Bytes toBytes() {
        return Bytes.wrap(toArray());
    }

    private void ensure(int more) {
        int needed = Math.addExact(size, more);
        if (needed > buffer.length)
            buffer = Arrays.copyOf(buffer, Math.max(needed, Math.max(needed + TAIL_BYTES, buffer.length * 2)));
    }
}
