package dev.attune.model;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/** An immutable byte string, ordered as unsigned bytes like the keys of the store. Thread-safe. */
public final class Bytes implements Comparable<Bytes> {
    /** The empty byte string. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] array;
    private int hash;

    private Bytes(byte[] array) {
        this.array = array;
    }

    /** Takes ownership of {@code array}: the caller must never write to it again. */
    public static Bytes wrap(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array);
    }

    /** Returns a copy of {@code array}. */
    public static Bytes copyOf(byte[] array) {
        return wrap(array.clone());
    }

    /** Returns the UTF-8 encoding of {@code text}. */
    public static Bytes utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the number of bytes. */
    public int size() {
        return array.length;
    }

    /** Returns whether the size is 0. */
    public boolean isEmpty() {
        return array.length == 0;
    }

    /** Returns the byte at a zero-based index. */
    public byte at(int index) {
        return array[index];
    }

    /** Returns the backing array without copying it. The caller must never write to it. */
    public byte[] unsafeArray() {
        return array;
    }

    /** Returns a copy that the caller owns. */
    public byte[] toArray() {
        return array.clone();
    }

    /** Returns a read-only view. */
    public ByteBuffer toBuffer() {
        return ByteBuffer.wrap(array).asReadOnlyBuffer();
    }

    /** Decodes the bytes as UTF-8, replacing malformed input. */
    public String toUtf8() {
        return new String(array, StandardCharsets.UTF_8);
    }

    /** Returns whether these bytes begin with {@code prefix}. */
    public boolean startsWith(Bytes prefix) {
        return array.length >= prefix.array.length
                && Arrays.equals(array, 0, prefix.array.length, prefix.array, 0, prefix.array.length);
    }

    /** Returns these bytes followed by {@code tail}. */
    public Bytes concat(Bytes tail) {
        byte[] joined = Arrays.copyOf(array, array.length + tail.array.length);
        System.arraycopy(tail.array, 0, joined, array.length, tail.array.length);
        return wrap(joined);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(array, other.array);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof Bytes that && Arrays.equals(array, that.array));
    }

    @Override
    public int hashCode() {
        int h = hash;
        if (h == 0) {
            h = Arrays.hashCode(array);
            hash = h;
        }
        return h;
    }

    /** Returns the UTF-8 text with unprintable bytes escaped, for logs and messages. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(array.length + 2);
        for (byte b : array) {
            if (b >= 0x20 && b < 0x7f && b != '\\') text.append((char) b);
            else text.append(String.format(Locale.ROOT, "\\x%02x", b));
        }
        return text.toString();
    }
}
