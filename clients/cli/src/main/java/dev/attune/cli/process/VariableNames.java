package dev.attune.cli.process;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Maps config keys to environment variables. A name keeps letters, digits and underscores, and is converted to upper
 * case. Every other character becomes an underscore, and a leading digit is prefixed with one: {@code db.max-size}
 * becomes {@code DB_MAX_SIZE}. A key inside a list gets two names, because frameworks differ:
 * {@code db.pool[0].max-size} becomes {@code DB_POOL_0_MAXSIZE} for Spring and {@code DB_POOL_0__MAX_SIZE} for
 * MicroProfile.
 */
public final class VariableNames {
    private static final Pattern INDEX = Pattern.compile("\\[([0-9]+)]");

    private VariableNames() {}

    /** Returns the variable name for a key. */
    public static String of(String key) {
        var name = new StringBuilder(key.length() + 1);
        for (int i = 0; i < key.length(); i++) {
            char c = key.charAt(i);
            boolean kept = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '_';
            if (i == 0 && c >= '0' && c <= '9') name.append('_');
            name.append(kept ? c : '_');
        }
        return name.toString().toUpperCase(Locale.ROOT);
    }

    /** Returns Spring's variable name for a key inside a list: without dashes, and with one underscore per level. */
    static String ofListElement(String key) {
        return of(INDEX.matcher(key).replaceAll(".$1").replace("-", ""));
    }

    /**
     * Returns the variables for all keys in order, with {@code prefix} before each name. If two keys map to the same
     * name, the later one wins. A value with a NUL character is refused, because an environment cannot contain it.
     */
    public static Map<String, String> of(Map<String, String> keys, String prefix) {
        Set<String> taken = new HashSet<>();
        keys.keySet().forEach(key -> taken.add(of(prefix + key)));
        var variables = new LinkedHashMap<String, String>();
        keys.forEach((key, value) -> {
            if (key.isEmpty()) return;
            if (value.indexOf('\0') >= 0) throw new IllegalArgumentException("value of " + key + ": holds a NUL");
            if (INDEX.matcher(key).find()) {
                String name = ofListElement(prefix + key);
                if (!taken.contains(name)) variables.put(name, value);
            }
            variables.put(of(prefix + key), value);
        });
        return variables;
    }
}
