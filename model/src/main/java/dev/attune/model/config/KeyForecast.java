package dev.attune.model.config;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * Predicts which keys of a file an instance cannot apply while it runs, for example because they need a restart. Every
 * report of the instance repeats the forecast, so it stores hashes instead of key names. The wire format is stable.
 *
 * @param encoded Base64 of one big-endian integer per key: the upper 30 bits of the key's CRC-32, and the ordinal of
 *     its effect
 */
public record KeyForecast(String encoded) {
    /** The maximum number of keys of one instance, over all its files. Nothing is known about further keys. */
    public static final int KEYS_MAX = 1536;

    /** The empty forecast. */
    public static final KeyForecast NONE = new KeyForecast("");

    private static final int EFFECT_MASK = 3;

    public KeyForecast {
        if (countKeys(encoded) > KEYS_MAX || Base64.getDecoder().decode(encoded).length % Integer.BYTES != 0)
            throw new IllegalArgumentException(
                    "forecast: " + encoded.length() + " characters (expected: at most " + KEYS_MAX + " whole hashes)");
        // The instances of an application report the same text.
        encoded = encoded.intern();
    }

    /** Returns the forecast for those keys that {@linkplain KeyStatus.Effect#isIneffective are ineffective}. */
    public static KeyForecast of(Map<String, KeyStatus.Effect> effects) {
        int[] entries = effects.entrySet().stream()
                .filter(each -> each.getValue().isIneffective())
                .mapToInt(each -> hash(each.getKey()) | each.getValue().ordinal())
                .sorted()
                .limit(KEYS_MAX)
                .toArray();
        byte[] bytes = new byte[entries.length * Integer.BYTES];
        ByteBuffer.wrap(bytes).asIntBuffer().put(entries);
        return new KeyForecast(Base64.getEncoder().encodeToString(bytes));
    }

    /** Returns the effect that a change of the key would have; {@code UNKNOWN} unless the key is ineffective. */
    public KeyStatus.Effect effectOf(String key) {
        int wanted = hash(key);
        for (ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(encoded)); in.hasRemaining(); ) {
            int entry = in.getInt();
            if ((entry & ~EFFECT_MASK) == wanted) return KeyStatus.Effect.values()[entry & EFFECT_MASK];
        }
        return KeyStatus.Effect.UNKNOWN;
    }

    int size() {
        return countKeys(encoded);
    }

    private static int countKeys(String encoded) {
        return encoded.length() / 4 * 3 / Integer.BYTES;
    }

    private static int hash(String key) {
        CRC32 crc = new CRC32();
        crc.update(key.getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue() & ~EFFECT_MASK;
    }
}
