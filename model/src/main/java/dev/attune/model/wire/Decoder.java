package dev.attune.model.wire;

import dev.attune.model.Bytes;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads what {@link Encoder} wrote. Every length is checked before memory is allocated, and malformed input causes a
 * {@link MalformedException}. Not thread-safe.
 *
 * <p>Internal: public only for Attune's own modules.
 */
public final class Decoder {
    private final byte[] buffer;
    private final int end;
    private int position;
    private long objects;
    private long objectsMax = Long.MAX_VALUE;

    public Decoder(byte[] buffer) {
        this(buffer, 0, buffer.length);
    }

    public Decoder(byte[] buffer, int offset, int length) {
        if (offset < 0 || length < 0 || length > buffer.length - offset)
            throw new IllegalArgumentException("slice: " + offset + "+" + length + " of " + buffer.length);
        this.buffer = buffer;
        this.position = offset;
        this.end = offset + length;
    }

    public Decoder(Bytes bytes) {
        this(bytes.unsafeArray());
    }

    public int byteValue() {
        require(1);
        return buffer[position++] & 0xff;
    }

    public boolean bool() {
        int value = byteValue();
        if (value > 1) throw new MalformedException("boolean: " + value + " (expected: 0 or 1)");
        return value == 1;
    }

    public long varint() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int b = byteValue();
            if (shift == 63 && b > 1) throw new MalformedException("varint: more than 64 bits");
            value |= (long) (b & 0x7f) << shift;
            if (b < 0x80) return value;
        }
        throw new MalformedException("varint: more than 10 bytes");
    }

    /** Reads a varint that must be in {@code 0..max}. */
    public int varint(int max) {
        return within(varint(), max);
    }

    /** Reads an element count. Throws if that many elements of {@code bytesEach} bytes exceed the remaining input. */
    public int count(int bytesEach) {
        long count = varint();
        return within(count, remaining() / Math.max(1, bytesEach));
    }

    /** Reads an enum constant by its ordinal. */
    public <E extends Enum<E>> E enumValue(E[] constants) {
        return constants[varint(constants.length - 1)];
    }

    public long fixed64() {
        require(8);
        long value = 0;
        for (int i = 0; i < 8; i++) value = (value << 8) | (buffer[position++] & 0xff);
        return value;
    }

    public int fixed32() {
        require(4);
        int value = 0;
        for (int i = 0; i < 4; i++) value = (value << 8) | (buffer[position++] & 0xff);
        return value;
    }

    public Bytes bytes() {
        if (position < end && buffer[position] == 0) {
            position++;
            return Bytes.EMPTY;
        }
        return Bytes.wrap(byteArray());
    }

    public byte[] byteArray() {
        long claimed = varint();
        int length = within(claimed, remaining());
        byte[] value = Arrays.copyOfRange(buffer, position, position + length);
        position += length;
        return value;
    }

    /** Returns a reader of the next length-prefixed bytes, which are skipped here; nothing is copied. */
    public Decoder slice() {
        int length = varint(Integer.MAX_VALUE);
        require(length);
        Decoder part = new Decoder(buffer, position, length);
        position += length;
        return part;
    }

    /** Reads UTF-8 text, and throws if it is malformed. */
    public String text() {
        long claimed = varint();
        int length = within(claimed, remaining());
        if (length == 0) return "";
        int start = position;
        position += length;
        String lenient = new String(buffer, start, length, StandardCharsets.UTF_8);
        // Only a replacement character can stand for bytes that are not UTF-8.
        if (lenient.indexOf(0xFFFD) < 0) return lenient;
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(java.nio.ByteBuffer.wrap(buffer, start, length))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new MalformedException("text: not UTF-8", e);
        }
    }

    /** Reads all remaining bytes. */
    public byte[] rest() {
        byte[] value = Arrays.copyOfRange(buffer, position, end);
        position = end;
        return value;
    }

    public int remaining() {
        return end - position;
    }

    /** Throws if any input is left. */
    public void expectEnd() {
        if (position != end) throw new MalformedException("trailing bytes: " + remaining() + " (expected: 0)");
    }

    private static int within(long value, int max) {
        if (value < 0 || value > max)
            throw new MalformedException("number: " + Long.toUnsignedString(value) + " (expected: 0.." + max + ")");
        return (int) value;
    }

    private void require(int length) {
        if (remaining() < length)
            throw new MalformedException("bytes left: " + remaining() + " (expected: >= " + length + ")");
    }

    /** Limits the total of {@link #addObjects}, and returns this decoder. */
    public Decoder limitObjects(int max) {
        objectsMax = max;
        return this;
    }

    /** Counts elements that take many times their encoded size, before they are allocated. Returns the count. */
    public int addObjects(int count) {
        objects += count;
        if (objects > objectsMax)
            throw new MalformedException("operations or labels: more than " + objectsMax + " in one request");
        return count;
    }
}
