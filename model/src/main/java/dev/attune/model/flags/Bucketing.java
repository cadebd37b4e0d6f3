package dev.attune.model.flags;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The arithmetic by which the {@code fractional} operator assigns a user to a variant. */
public enum Bucketing {
    /** The integer arithmetic of flagd 0.15 and later. */
    CURRENT,
    /** The floating-point percentages of earlier flagd versions. */
    LEGACY,
    /** The integer arithmetic on a hash of the key as CBOR, as in flagd's Java provider 0.15. */
    CBOR;

    /** The name of the facade option. */
    public static final String SETTING = "bucketing";

    private static final int CBOR_TEXT = 0x60;
    private static final int CBOR_PAIR = 0x82;

    public static Bucketing parse(String value) {
        return switch (value) {
            case "", "current" -> CURRENT;
            case "legacy" -> LEGACY;
            case "cbor" -> CBOR;
            default ->
                throw new IllegalArgumentException(SETTING + ": " + value + " (expected: current, legacy or cbor)");
        };
    }

    /** Returns the hash of an explicit key, or of a flag's key and a targeting key. */
    int hashKey(@Nullable String flagKey, String key) {
        if (this != CBOR) return hash(flagKey == null ? key : flagKey.concat(key));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (flagKey != null) {
            out.write(CBOR_PAIR);
            writeCbor(flagKey, out);
        }
        writeCbor(key, out);
        return hash(out.toByteArray());
    }

    private static void writeCbor(String text, ByteArrayOutputStream out) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int lengthBytes = bytes.length < 24 ? 0 : bytes.length <= 0xff ? 1 : bytes.length <= 0xffff ? 2 : 4;
        out.write(CBOR_TEXT + (lengthBytes == 0 ? bytes.length : 24 + lengthBytes / 2));
        for (int i = lengthBytes - 1; i >= 0; i--) out.write(bytes.length >>> (Byte.SIZE * i));
        out.writeBytes(bytes);
    }

    /** Returns MurmurHash3 of the text, in its x86 form with 32 bits and the seed 0. */
    static int hash(String text) {
        return hash(text.getBytes(StandardCharsets.UTF_8));
    }

    private static int hash(byte[] bytes) {
        int hash = 0;
        int block = 0;
        for (int i = 0; i < bytes.length; i++) {
            block |= (bytes[i] & 0xff) << (Byte.SIZE * (i & 3));
            if ((i & 3) < 3) continue;
            hash = Integer.rotateLeft(hash ^ scramble(block), 13) * 5 + 0xe6546b64;
            block = 0;
        }
        hash ^= scramble(block) ^ bytes.length;
        hash = (hash ^ (hash >>> 16)) * 0x85ebca6b;
        hash = (hash ^ (hash >>> 13)) * 0xc2b2ae35;
        return hash ^ (hash >>> 16);
    }

    private static int scramble(int block) {
        return Integer.rotateLeft(block * 0xcc9e2d51, 15) * 0x1b873593;
    }

    /** Returns the index of the weight that a hash selects, or -1 for none. */
    int select(int hash, long[] weights, long total) {
        return this == LEGACY ? selectByPercentage(hash, weights, total) : selectByInteger(hash, weights, total);
    }

    private static int selectByInteger(int hash, long[] weights, long total) {
        long position = (Integer.toUnsignedLong(hash) * total) >>> Integer.SIZE;
        long end = 0;
        for (int i = 0; i < weights.length; i++) {
            end += weights[i];
            if (position < end) return i;
        }
        return -1;
    }

    // Single precision is part of the algorithm: with doubles, users at the edge of a bucket would move.
    private static int selectByPercentage(int hash, long[] weights, long total) {
        float position = Math.abs(hash) * 1.0f / Integer.MAX_VALUE * 100;
        float end = 0;
        for (int i = 0; i < weights.length; i++) {
            end += (float) (weights[i] * 100) / total;
            if (position < end) return i;
        }
        return -1;
    }
}
