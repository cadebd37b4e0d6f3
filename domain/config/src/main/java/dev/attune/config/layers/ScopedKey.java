package dev.attune.config.layers;

import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A flattened key, and the {@link dev.attune.config.format.Part#scope scope} of its document. */
record ScopedKey(String profile, String key) {
    /** Stands for all of a file. */
    static final ScopedKey ROOT = new ScopedKey("", "");

    /** Returns the outermost list that contains this key, or else the key itself. */
    ScopedKey toUnit() {
        for (int open = key.indexOf('['); open >= 0; open = key.indexOf('[', open + 1))
            if (key.startsWith("+]", open + 1) || findIndexEnd(key, open) > 0)
                return new ScopedKey(profile, key.substring(0, open));
        return this;
    }

    /** Returns the position of the closing bracket if only digits are between it and this opening one; otherwise -1. */
    static int findIndexEnd(String key, int open) {
        int end = open + 1;
        while (end < key.length() && key.charAt(end) >= '0' && key.charAt(end) <= '9') end++;
        return end > open + 1 && key.startsWith("]", end) ? end : -1;
    }

    /** Returns the maps above this key. */
    Stream<ScopedKey> listParents() {
        return IntStream.range(1, key.length())
                .filter(at -> key.charAt(at) == '.' || key.charAt(at) == '[')
                .mapToObj(at -> new ScopedKey(profile, key.substring(0, at)));
    }
}
