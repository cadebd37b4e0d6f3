package dev.attune.http.memory;

import java.util.Collection;
import java.util.Map;

/** Estimates the memory of strings in collections, in bytes. */
public final class HeapSizes {
    // The string, its array, and its part of the collection.
    private static final int STRING_BYTES = 56;

    private HeapSizes() {}

    public static long estimate(String text) {
        return STRING_BYTES + (long) Character.BYTES * text.length();
    }

    public static long estimate(Collection<String> texts) {
        long bytes = 0;
        for (String each : texts) bytes += estimate(each);
        return bytes;
    }

    public static long estimate(Map<String, String> labels) {
        return estimate(labels.keySet()) + estimate(labels.values());
    }
}
