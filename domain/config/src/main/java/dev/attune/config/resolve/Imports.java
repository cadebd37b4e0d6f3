package dev.attune.config.resolve;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses a file's imports from the key {@code attune.import}, which is a list or a comma-separated string. */
public final class Imports {
    /** The key that lists a file's imports, highest precedence first. */
    public static final String KEY = "attune.import";

    private static final Pattern COMMA = Pattern.compile(",");

    private Imports() {}

    public static boolean isImport(String key) {
        return key.equals(KEY) || key.startsWith(KEY + "[");
    }

    /**
     * Returns the imports of a file with these keys.
     *
     * @throws IllegalArgumentException if an import is not a valid file name
     */
    public static List<FileName> of(String application, Map<String, String> keys) {
        if (!keys.containsKey(KEY) && !keys.containsKey(KEY + "[0]")) return List.of();
        Stream<String> together =
                COMMA.splitAsStream(keys.getOrDefault(KEY, "")).filter(each -> !each.isBlank());
        Stream<String> listed = Stream.iterate(0, i -> i + 1)
                .map(i -> KEY + "[" + i + "]")
                .takeWhile(keys::containsKey)
                .map(keys::get);
        return Stream.concat(together, listed)
                .map(each -> FileName.parse(application, each.strip()))
                .distinct()
                // A file with more imports cannot be released.
                .limit(ReferenceResolver.FILES_MAX + 1)
                .toList();
    }
}
