package dev.attune.signals.series;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the metrics that a query reads. It splits the query into tokens, and leaves its validation to Prometheus. */
public final class PromQlSelectors {
    private static final Pattern TOKEN = Pattern.compile(
            "#[^\\n]*+|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|`[^`]*+`|\\[[^]]*+]|[0-9.][\\w.]*+|[\\w:]++|[=!]~|!=|\\S");
    private static final Pattern NAME = Pattern.compile("[a-zA-Z_:][\\w:]*+");
    private static final Pattern INSTANCES = Pattern.compile("\\$(?:canary|group|instances|env|app)\\b");
    private static final Set<String> OPERATORS =
            Set.of("and", "or", "unless", "atan2", "bool", "offset", "inf", "nan", "anchored", "smoothed");
    private static final Set<String> AFTER_FUNCTION = Set.of("(", "by", "without");
    // Their parentheses hold labels, or a metric that is expected to be missing.
    private static final Set<String> SKIPPED =
            Set.of("by", "without", "on", "ignoring", "group_left", "group_right", "absent", "absent_over_time");

    private final Deque<String> tokens = new ArrayDeque<>();
    private final boolean withInstances;

    private PromQlSelectors(String query, boolean withInstances) {
        this.withInstances = withInstances;
        TOKEN.matcher(query)
                .results()
                .map(found -> found.group())
                .filter(token -> !token.startsWith("#"))
                .forEach(tokens::add);
    }

    /**
     * Returns a selector for each metric. It omits matchers such as {@code status="500"}, which may rightly match nothing.
     *
     * @param withInstances whether to keep the matchers with placeholders for the application and its updated instances
     */
    public static List<String> list(PromQlTemplate query, boolean withInstances) {
        return new PromQlSelectors(query.text(), withInstances).readAll();
    }

    private List<String> readAll() {
        Set<String> selectors = new LinkedHashSet<>();
        while (!tokens.isEmpty()) {
            String word = peek();
            String token = tokens.remove();
            if (SKIPPED.contains(word)) skipParentheses();
            else if (token.equals("{")) selectors.add(readMatchers());
            else if (NAME.matcher(token).matches() && !OPERATORS.contains(word) && !AFTER_FUNCTION.contains(peek()))
                selectors.add(token + (take("{") ? readMatchers() : ""));
        }
        // Prometheus has ALERTS only while an alert is active.
        selectors.removeIf(each -> each.isEmpty() || each.startsWith("ALERTS"));
        return List.copyOf(selectors);
    }

    private String readMatchers() {
        List<String> kept = new ArrayList<>();
        while (!tokens.isEmpty() && !take("}")) {
            List<String> matcher = new ArrayList<>();
            while (!tokens.isEmpty() && !peek().equals("}") && !take(",")) matcher.add(tokens.remove());
            if (isKept(matcher)) kept.add(String.join("", matcher));
        }
        return kept.isEmpty() ? "" : "{" + String.join(",", kept) + "}";
    }

    private boolean isKept(List<String> matcher) {
        if (matcher.size() != 3) return matcher.size() == 1;
        if (!matcher.get(1).startsWith("=")) return false;
        return matcher.get(0).contains("__name__")
                || (withInstances && INSTANCES.matcher(matcher.get(2)).find());
    }

    private void skipParentheses() {
        int depth = take("(") ? 1 : 0;
        while (depth > 0 && !tokens.isEmpty()) {
            String token = tokens.remove();
            if (token.equals("(")) depth++;
            if (token.equals(")")) depth--;
        }
    }

    private String peek() {
        return tokens.isEmpty() ? "" : tokens.element().toLowerCase(Locale.ROOT);
    }

    private boolean take(String token) {
        boolean found = peek().equals(token);
        if (found) tokens.remove();
        return found;
    }
}
