package dev.attune.config.settings;

import java.util.AbstractList;
import java.util.List;

/** A list of names in one string. As separate objects, short names take more than ten times their stored size. Immutable. */
public final class PackedStrings extends AbstractList<String> {
    private static final int SIZE_MIN = 4;

    private final String text;
    // Where each name starts, and then the end of the text.
    private final int[] offsets;

    private PackedStrings(List<String> names) {
        text = String.join("", names);
        offsets = new int[names.size() + 1];
        for (int i = 0; i < names.size(); i++)
            offsets[i + 1] = offsets[i] + names.get(i).length();
    }

    /** Returns an unmodifiable copy, which is packed unless it is short. */
    public static List<String> copyOf(List<String> names) {
        return names.size() < SIZE_MIN ? List.copyOf(names) : new PackedStrings(names);
    }

    @Override
    public String get(int index) {
        return text.substring(offsets[index], offsets[index + 1]);
    }

    @Override
    public int size() {
        return offsets.length - 1;
    }
}
