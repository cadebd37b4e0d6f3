package dev.attune.signals.series;

import java.util.Arrays;

/** Encodes non-negative numbers exactly, and small whole ones in a single byte. */
final class PackedNumbers {
    /** Precedes the bits of a number that is not whole. Whole numbers are doubled, so they are even. */
    private static final long FRACTION = 1;

    private static final double WHOLE_MAX = 1e15;
    private static final int NUMBER_BYTES_MAX = 11;

    private PackedNumbers() {}

    static byte[] pack(double[] numbers) {
        Writer out = new Writer(numbers.length);
        for (double each : numbers) out.write(each);
        return out.toArray();
    }

    static double[] unpack(byte[] packed, int count) {
        Reader in = new Reader(packed);
        double[] numbers = new double[count];
        for (int i = 0; i < count; i++) numbers[i] = in.read();
        return numbers;
    }

    static final class Writer {
        private byte[] bytes;
        private int length;

        Writer(int expectedBytes) {
            bytes = new byte[expectedBytes + 2 * NUMBER_BYTES_MAX];
        }

        Writer write(double number) {
            if (length + NUMBER_BYTES_MAX > bytes.length) bytes = Arrays.copyOf(bytes, 2 * bytes.length);
            boolean isWhole = number < WHOLE_MAX && number == Math.rint(number);
            writeVarint(isWhole ? (long) number << 1 : FRACTION);
            if (!isWhole) writeVarint(Double.doubleToLongBits(number));
            return this;
        }

        private void writeVarint(long value) {
            long rest = value;
            for (; rest >>> 7 != 0; rest >>>= 7) bytes[length++] = (byte) (rest | 0x80);
            bytes[length++] = (byte) rest;
        }

        byte[] toArray() {
            return Arrays.copyOf(bytes, length);
        }
    }

    static final class Reader {
        private final byte[] bytes;
        private int position;

        Reader(byte[] bytes) {
            this.bytes = bytes;
        }

        boolean hasNext() {
            return position < bytes.length;
        }

        double read() {
            long value = readVarint();
            return value == FRACTION ? Double.longBitsToDouble(readVarint()) : (double) (value >>> 1);
        }

        private long readVarint() {
            long value = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = bytes[position++];
                value |= (next & 0x7fL) << shift;
                if (next >= 0) return value;
            }
        }
    }
}
