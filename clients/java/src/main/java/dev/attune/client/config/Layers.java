package dev.attune.client.config;

import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.Placeholders;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Local overrides and defaults. Overrides apply only to keys that the server or the defaults have, so an unrelated
 * environment variable never becomes configuration. A placeholder resolves to the config key of that name, or else to
 * the system property or environment variable.
 *
 * @param over returns the value that overrides the server's value for a key, or null for none
 * @param under defaults for keys that the server does not have
 */
public record Layers(Function<String, @Nullable String> over, Map<String, String> under) {
    /** No overrides and no defaults. */
    public static final Layers NONE = new Layers(key -> null, Map.of());

    public Layers {
        under = Map.copyOf(under);
    }

    /**
     * Returns layers with this precedence: system properties, environment variables, the server, {@code defaults}. The
     * variable for {@code pool.max-size} is {@code POOL_MAX_SIZE}: upper case, with {@code _} for every character
     * except letters and digits.
     */
    public static Layers ofProcess(Map<String, String> defaults) {
        return new Layers(Layers::process, defaults);
    }

    private static @Nullable String process(String key) {
        String property = key.isEmpty() ? null : System.getProperty(key);
        return property != null ? property : System.getenv(variable(key));
    }

    /** Looks up a placeholder that is not a config key. A variable also matches by its unconverted name. */
    static @Nullable String outside(String name) {
        String value = process(name);
        return value != null || name.isEmpty() ? value : System.getenv(name);
    }

    static String variable(String key) {
        return key.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
    }

    /** Returns a copy in which nothing counts as a placeholder. */
    static Map<String, String> escape(Map<String, String> keys) {
        Map<String, String> literal = new LinkedHashMap<>(keys);
        literal.replaceAll((key, value) -> Placeholders.ofText(value));
        return literal;
    }

    /** Adds the defaults to the keys of the files, and returns the effective keys, with overrides applied and placeholders resolved. */
    Seen seen(MergedKeys all) {
        all.add(escape(under));
        Placeholders placeholders = new Placeholders(
                name -> {
                    String wins = over.apply(name);
                    return wins == null ? all.keys().get(name) : Placeholders.ofText(wins);
                },
                Layers::outside);
        Map<String, String> keys = new LinkedHashMap<>(all.keys());
        keys.replaceAll((key, value) -> {
            String wins = over.apply(key);
            if (wins != null) return wins;
            return Placeholders.isPlain(value)
                    ? value
                    : placeholders.resolve(value).text();
        });
        return new Seen(keys, placeholders);
    }

    /** @param placeholders resolves further values of the same state */
    record Seen(Map<String, String> keys, Placeholders placeholders) {}
}
