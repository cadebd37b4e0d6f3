package dev.attune.access;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the claims of an identity token. In a pattern, {@code *} stands for any characters, and a placeholder such as <code>{app}</code>
 * captures one name. A name has no {@code *}, {@code /} or {@code :}, so it cannot widen the grant into which it is filled.
 */
public final class ClaimPatterns {
    private static final int MATCHES_MAX = 200;
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([A-Za-z][A-Za-z0-9_-]*)}");
    private static final Pattern WILDCARD_OR_PLACEHOLDER = Pattern.compile("\\*|" + PLACEHOLDER.pattern());

    private ClaimPatterns() {}

    /**
     * Returns the captured names for each way in which all claims match their patterns. A list matches by any of its elements.
     * A placeholder that occurs twice must capture the same name.
     *
     * @param patterns by the name of the claim, in which dots lead into objects
     */
    public static Set<Map<String, String>> match(Map<String, String> patterns, Map<String, ?> claims) {
        Set<Map<String, String>> matches = Set.of(Map.of());
        for (Map.Entry<String, String> each : patterns.entrySet()) {
            Set<Map<String, String>> extended = new LinkedHashSet<>();
            for (String value : listScalars(find(claims, each.getKey())))
                for (Map<String, String> earlier : matches) {
                    Map<String, String> captured = new TreeMap<>(earlier);
                    if (extended.size() < MATCHES_MAX && capture(each.getValue(), value, captured))
                        extended.add(captured);
                }
            matches = extended;
        }
        return matches;
    }

    private static List<String> listScalars(@Nullable Object claim) {
        Stream<?> values = claim instanceof List<?> list ? list.stream() : Stream.ofNullable(claim);
        return values.filter(each -> each instanceof String || each instanceof Number || each instanceof Boolean)
                .map(Object::toString)
                .toList();
    }

    private static boolean capture(String pattern, String value, Map<String, String> captured) {
        StringBuilder regex = new StringBuilder();
        Matcher special = WILDCARD_OR_PLACEHOLDER.matcher(pattern);
        int end = 0;
        for (; special.find(); end = special.end())
            regex.append(Pattern.quote(pattern.substring(end, special.start())))
                    .append(special.group(1) == null ? ".*" : "([A-Za-z0-9._-]{1,128})");
        Matcher found =
                Pattern.compile(regex + Pattern.quote(pattern.substring(end))).matcher(value);
        if (!found.matches()) return false;
        List<String> names = listPlaceholders(pattern);
        for (int i = 0; i < names.size(); i++) {
            String earlier = captured.put(names.get(i), found.group(i + 1));
            if (earlier != null && !earlier.equals(found.group(i + 1))) return false;
        }
        return true;
    }

    /** A claim's own name may contain dots, as {@code kubernetes.io} does. */
    private static @Nullable Object find(Map<?, ?> claims, String path) {
        if (claims.containsKey(path)) return claims.get(path);
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1))
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> inner)
                return find(inner, path.substring(dot + 1));
        return null;
    }

    /** Returns the names of a pattern's placeholders, in order. */
    public static List<String> listPlaceholders(String pattern) {
        return PLACEHOLDER.matcher(pattern).results().map(each -> each.group(1)).toList();
    }

    /** Returns whether a pattern has no character of its own. */
    public static boolean isUnspecific(String pattern) {
        return WILDCARD_OR_PLACEHOLDER.matcher(pattern).replaceAll("").isEmpty();
    }

    /** Replaces the placeholders of a template. Throws {@link IllegalArgumentException} for one that was not captured. */
    public static String fill(String template, Map<String, String> captured) {
        return PLACEHOLDER.matcher(template).replaceAll(each -> {
            String name = captured.get(each.group(1));
            if (name == null)
                throw new IllegalArgumentException(
                        each.group() + ": unknown (expected: a placeholder of the subject or of a claim)");
            return name;
        });
    }
}
