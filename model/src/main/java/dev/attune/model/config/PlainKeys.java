package dev.attune.model.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Decides which names a dry run may resolve: those whose value is written in plaintext in the files. Not thread-safe.
 *
 * <p>Internal: public only for Attune's own modules.
 */
public final class PlainKeys {
    /** Stands for a value whose written form is not known. */
    public static final String UNKNOWN_VALUE = "{unknown}";

    // These identify an instance, and its host often sets them.
    static final Set<String> PUBLIC_NAMES = Set.of("spring.application.name", "server.port");
    // Secrets and references to files have braces. These characters could also combine into a placeholder.
    private static final Pattern NOT_PLAIN = Pattern.compile("[${}]|ENC\\(|" + MaskedSecrets.MASK);
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final int DEPTH_MAX = 16;

    private final Map<String, List<String>> valuesByName = new TreeMap<>();
    private final Map<String, Boolean> results = new TreeMap<>();
    private final Predicate<String> isSetByHost;

    /**
     * @param written the keys of all files before and after the change, with their secrets encrypted and their placeholders unresolved
     * @param isSetByHost tests whether the value of a name can come from outside these files
     */
    public PlainKeys(Collection<Map.Entry<String, String>> written, Predicate<String> isSetByHost) {
        this.isSetByHost = isSetByHost;
        for (Map.Entry<String, String> each : written)
            valuesByName
                    .computeIfAbsent(normalize(each.getKey()), name -> new ArrayList<>())
                    .add(each.getValue());
    }

    /** Spring finds a key in several spellings. */
    private static String normalize(String name) {
        return SEPARATORS.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Returns whether a placeholder with this name can bring a secret, or a value of the host. */
    public boolean mayRevealSecret(String name) {
        return mayRevealSecret(name, 0);
    }

    private boolean mayRevealSecret(String name, int depth) {
        // A name that refers to itself stays unsafe.
        Boolean known = results.putIfAbsent(name, true);
        if (known != null) return known;
        boolean unsafe = depth > DEPTH_MAX
                || (!PUBLIC_NAMES.contains(name) && isSetByHost.test(name))
                || valuesByName.getOrDefault(normalize(name), List.of()).stream()
                        .anyMatch(value -> NOT_PLAIN
                                        .matcher(NewPlaceholders.removeSimple(value))
                                        .find()
                                || NewPlaceholders.mayResolve(value, other -> mayRevealSecret(other, depth + 1)));
        results.put(name, unsafe);
        return unsafe;
    }
}
