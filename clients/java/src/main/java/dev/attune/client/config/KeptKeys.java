package dev.attune.client.config;

import dev.attune.model.config.FileContent;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keys of a file that keep earlier values, because the application has rejected the published ones. For frameworks that parse a file's
 * text themselves; {@link ConfigSnapshot#keys} already has the earlier values.
 *
 * @param names the keys. A list is kept as a whole, under its own name
 * @param source the content that has the earlier values; null if the file did not exist then
 */
public record KeptKeys(Set<String> names, @Nullable FileContent source) {
    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

    public KeptKeys {
        names = Set.copyOf(names);
    }

    /** Returns whether this is one of the keys, or belongs to one of the lists. */
    public boolean covers(String key) {
        return names.contains(nameOf(key));
    }

    /** Returns the name of the list that a key belongs to, or else the key. */
    public static String nameOf(String key) {
        Matcher index = INDEX.matcher(key);
        return index.find() ? key.substring(0, index.start()) : key;
    }
}
