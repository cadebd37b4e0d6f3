package dev.attune.config.edit;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to set or remove one key.
 *
 * @param key a flattened key; the index {@code [+]} appends to a list
 * @param value null to remove the key, or the map or list of that name
 * @param type null to keep the type of the old value
 * @param profile the {@link dev.attune.config.format.Part#scope scope} of the document to edit; null for the document that
 *     gives the key to readers without a profile
 * @param path the names of the key from the root, if one of them may contain a dot; empty to split the key at its dots
 */
public record KeyEdit(
        String key,
        @Nullable String value,
        @Nullable LiteralType type,
        @Nullable String profile,
        List<String> path) {
    private static final int LENGTH_MAX = 1024;

    public KeyEdit(String key, @Nullable String value, @Nullable LiteralType type, @Nullable String profile) {
        this(key, value, type, profile, List.of());
    }

    public KeyEdit {
        path = List.copyOf(path);
        if (key.length() > LENGTH_MAX || (profile != null && profile.length() > LENGTH_MAX))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "key, profile: too long (expected: <= " + LENGTH_MAX + " characters)");
    }

    public static KeyEdit set(String key, String value) {
        return new KeyEdit(key, value, null, null);
    }

    public static KeyEdit remove(String key) {
        return new KeyEdit(key, null, null, null);
    }
}
