package dev.attune.model.config;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the placeholders that a dry run must not resolve, because a rejection could quote a secret of the host.
 *
 * <p>Internal: public only for Attune's own modules.
 */
public final class NewPlaceholders {
    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");
    // Secret stores resolve a whole URL, as in ${sm://name}, so that is not a name with a default.
    private static final Pattern SIMPLE = Pattern.compile("\\$\\{(([\\w.-]++)(?::(?!//)[^${}]*+)?)}");

    private NewPlaceholders() {}

    /**
     * Returns the keys to which a placeholder would bring a value that they do not get yet. That excludes a value that moves within
     * its list, another default, a name that is not set, and a value that refers only to plain keys.
     *
     * @param before keys and their unresolved values
     * @param isSet tests whether the instance has a value of this name
     * @param isUnsafe tests whether that value may be a secret; see {@link PlainKeys}
     */
    public static Set<String> find(
            Collection<Map.Entry<String, String>> before,
            Collection<Map.Entry<String, String>> after,
            Predicate<String> isSet,
            Predicate<String> isUnsafe) {
        Set<List<String>> known = new LinkedHashSet<>();
        for (Map.Entry<String, String> each : before)
            if (!Placeholders.isPlain(each.getValue())) known.add(normalize(each));
        Set<String> found = new TreeSet<>();
        for (Map.Entry<String, String> each : after)
            if (!Placeholders.isPlain(each.getValue())
                    && !known.contains(normalize(each))
                    && mayResolve(each.getValue(), isSet)
                    && (mayResolve(each.getValue(), isSet.and(isUnsafe)) || lacksName(each.getValue(), isSet)))
                found.add(each.getKey());
        return found;
    }

    /** Works like the other method, but takes every name that is set for a secret. */
    public static Set<String> find(
            Collection<Map.Entry<String, String>> before,
            Collection<Map.Entry<String, String>> after,
            Predicate<String> isSet) {
        return find(before, after, isSet, name -> true);
    }

    /** A misspelled name stays in the value as text, which no check would reject. The SDK cannot see the public names that Spring has. */
    private static boolean lacksName(String value, Predicate<String> isSet) {
        return SIMPLE.matcher(value)
                .results()
                .filter(each -> !PlainKeys.PUBLIC_NAMES.contains(each.group(2)))
                .anyMatch(each -> each.group(1).equals(each.group(2)) && !isSet.test(each.group(2)));
    }

    private static List<String> normalize(Map.Entry<String, String> entry) {
        String value = entry.getValue();
        return List.of(
                INDEX.matcher(entry.getKey()).replaceAll("[]"),
                isSimple(value) ? SIMPLE.matcher(value).replaceAll("\\${$2}") : value);
    }

    /** In nested placeholders, a default can become a name. */
    private static boolean isSimple(String value) {
        return Placeholders.isPlain(removeSimple(value));
    }

    /** Returns a value without the placeholders that have only a name and a default. */
    static String removeSimple(String value) {
        return SIMPLE.matcher(value).replaceAll("");
    }

    static boolean mayResolve(String value, Predicate<String> isSet) {
        return !isSimple(value)
                || SIMPLE.matcher(value)
                        .results()
                        .anyMatch(each -> isSet.test(each.group(2)) || isSet.test(each.group(1)));
    }
}
