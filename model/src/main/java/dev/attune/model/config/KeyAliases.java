package dev.attune.model.config;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes the second spelling in which a node sends map keys, such as {@code routes.[/api]} for {@code routes[/api]}.
 *
 * <p>Internal: public only for Attune's own modules.
 */
public final class KeyAliases {
    private static final Pattern NUMBER = Pattern.compile("\\.(\\d+)(?=[.\\[]|$)");

    private KeyAliases() {}

    /** Returns whether a key is the alias of one of these keys, and so needs no status of its own. */
    public static boolean isAliasOfAny(String key, Set<String> keys) {
        String original = NUMBER.matcher(key.replace(".[", "[")).replaceAll("[$1]");
        return !original.equals(key) && keys.contains(original);
    }
}
