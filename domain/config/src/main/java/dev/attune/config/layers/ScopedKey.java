package dev.attune.config.layers;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A flattened key, and the {@link dev.attune.config.format.Part#scope scope} of its document. */
record ScopedKey(String profile, String key) {
    /** Stands for all of a file. */
    static final ScopedKey ROOT = new ScopedKey("", "");

    private static final Pattern INDEX = Pattern.compile("\\[(?:\\d+|\\+)]");

    /** Returns the outermost list that contains this key, or else the key itself. */
    ScopedKey toUnit() {
        Matcher index = INDEX.matcher(key);
        return index.find() ? new ScopedKey(profile, key.substring(0, index.start())) : this;
    }

    /** Returns the maps above this key. */
    Stream<ScopedKey> listParents() {
        return IntStream.range(1, key.length())
                .filter(at -> key.charAt(at) == '.' || key.charAt(at) == '[')
                .mapToObj(at -> new ScopedKey(profile, key.substring(0, at)));
    }
}
