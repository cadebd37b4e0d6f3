package dev.attune.config.flags;

import dev.attune.config.format.Document;
import dev.attune.config.format.KeyPatterns;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the flag that a flattened key belongs to. Names may have dots, so the keys of {@code checkout.v2} look like those of {@code checkout}. */
public final class FlagKeys {
    private static final String START = FlagFile.FLAGS + ".";

    private final Set<String> names = new LinkedHashSet<>();

    /** Knows the flags of these contents. One that is null, or no flag file, has none. */
    public FlagKeys(@Nullable Document... contents) {
        for (Document each : contents)
            if (each != null) FlagFile.of(each).ifPresent(file -> file.flags().forEach(flag -> names.add(flag.name())));
    }

    /** Returns the key that stands for a whole flag. */
    public static String toKey(String flag) {
        return START + flag;
    }

    public Set<String> names() {
        return names;
    }

    /** Returns the name of the flag that a key is, or is in. */
    public Optional<String> findFlag(String key) {
        if (names.isEmpty() || !key.startsWith(START)) return Optional.empty();
        for (int end = key.length(); end > START.length(); end = key.lastIndexOf('.', end - 1)) {
            String name = key.substring(START.length(), end);
            if (names.contains(name)) return Optional.of(name);
        }
        return Optional.empty();
    }

    /** Returns whether a pattern selects a key. A pattern that names a flag, or a key of it, selects that whole flag and no other. */
    public boolean selects(String pattern, String key) {
        Optional<String> flag = findFlag(key);
        return flag.isEmpty() || pattern.contains("*") || !pattern.startsWith(START)
                ? KeyPatterns.matches(pattern, key)
                : flag.equals(findFlag(pattern));
    }
}
