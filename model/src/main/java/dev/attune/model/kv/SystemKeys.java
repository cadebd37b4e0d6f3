package dev.attune.model.kv;

import dev.attune.model.Bytes;

/**
 * The key space of Attune's own records: every key that starts with byte 0. Raw keys of users never start with that
 * byte, so one comparison separates the two and no key needs translation.
 */
public final class SystemKeys {
    private static final Bytes FIRST_USER_KEY = Bytes.wrap(new byte[] {1});

    private SystemKeys() {}

    /** Returns the system key {@code \0path}. The path starts with its owner's prefix, for example {@code file/}. */
    public static Bytes of(String path) {
        return join(path);
    }

    /** Returns the system key of the concatenated parts. A write builds dozens of keys, so this allocates only the result. */
    public static Bytes join(String... parts) {
        int size = 1;
        for (String part : parts) size += part.length();
        byte[] key = new byte[size];
        int at = 1;
        for (String part : parts)
            for (int i = 0; i < part.length(); i++) {
                char c = part.charAt(i);
                if (c >= 0x80) return Bytes.utf8("\0" + String.join("", parts));
                key[at++] = (byte) c;
            }
        return Bytes.wrap(key);
    }

    /** Returns whether a key belongs to Attune's own records. */
    public static boolean isSystem(Bytes key) {
        return !key.isEmpty() && key.at(0) == 0;
    }

    /**
     * Returns the part of {@code range} that users may see. A range that ends before the first user key becomes empty.
     */
    public static KeyRange userPart(KeyRange range) {
        if (range.isSingleKey() || range.start().compareTo(FIRST_USER_KEY) >= 0) return range;
        if (range.isUnbounded()) return KeyRange.from(FIRST_USER_KEY);
        boolean onlySystem = range.end().compareTo(FIRST_USER_KEY) <= 0;
        return new KeyRange(FIRST_USER_KEY, onlySystem ? FIRST_USER_KEY : range.end());
    }
}
