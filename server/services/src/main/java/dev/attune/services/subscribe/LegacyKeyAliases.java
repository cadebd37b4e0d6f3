package dev.attune.services.subscribe;

import dev.attune.model.config.KeyPath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Adds aliases for applications that read map keys by the names that the first version of Attune used. For example,
 * {@code texts[404]} and {@code routes[/api]} are also available as {@code texts.404} and {@code routes.[/api]}.
 */
final class LegacyKeyAliases {
    private static final Pattern INDEX = Pattern.compile("\\[[0-9]+]");

    private LegacyKeyAliases() {}

    /** Returns the keys plus their legacy aliases. */
    static @Nullable Map<String, String> addTo(@Nullable Map<String, String> keys) {
        if (keys == null) return null;
        NavigableSet<String> firstElements = new TreeSet<>();
        for (String key : keys.keySet()) if (key.contains("[0]")) firstElements.add(key);
        Map<String, String> aliases = new LinkedHashMap<>();
        keys.forEach((key, value) -> {
            if (key.indexOf('[') < 0) return;
            String name = toLegacyName(key, firstElements);
            if (!keys.containsKey(name)) aliases.put(name, value);
        });
        if (aliases.isEmpty()) return keys;
        Map<String, String> both = new LinkedHashMap<>(keys);
        both.putAll(aliases);
        return both;
    }

    private static String toLegacyName(String key, NavigableSet<String> firstElements) {
        StringBuilder parent = new StringBuilder();
        StringBuilder name = new StringBuilder();
        List<String> names = KeyPath.names(key);
        for (int i = 0; i < names.size(); i++) {
            String each = names.get(i);
            boolean number = INDEX.matcher(each).matches();
            boolean element = number && i > 0 && containsPrefix(firstElements, parent + "[0]");
            parent.append(i > 0 && !KeyPath.isBracketed(each) ? "." : "").append(each);
            if (element) {
                name.append(each);
                continue;
            }
            if (i > 0) name.append('.');
            name.append(number ? each.substring(1, each.length() - 1) : each);
        }
        return name.toString();
    }

    private static boolean containsPrefix(NavigableSet<String> keys, String prefix) {
        String next = keys.ceiling(prefix);
        return next != null && next.startsWith(prefix);
    }
}
