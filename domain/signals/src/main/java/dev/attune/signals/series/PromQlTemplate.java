package dev.attune.signals.series;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Names;
import dev.attune.model.text.DurationText;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** PromQL with placeholders such as {@code $canary}. Attune does not parse the query; it only fills the placeholders. */
public record PromQlTemplate(String text) {
    /** The maximum length of a query before its placeholders are filled. */
    public static final int LENGTH_MAX = 2_000;

    private static final int FILLED_LENGTH_MAX = 512 << 10;

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$(canary|baseline|group|instances|env|app)\\b");
    private static final String STRING = "\"[^\"]*+\"|'[^']*+'|`[^`]*+`";
    private static final Pattern SELECTOR = Pattern.compile("([\\w:]*+)\\{((?:[^\"'`}]++|" + STRING + ")*+)}");
    private static final Pattern INSTANCE_MATCHER =
            Pattern.compile("\\w++\\s*=~\\s*([\"'`])[^\"'`$]*+\\$(?:canary|group|instances)\\b.*?\\1");
    private static final Pattern WINDOW = Pattern.compile("(?:\\[|\\boffset\\s)\\s*+(\\d[\\w.]*+)");
    private static final Set<String> SINGLE_NAMES = Set.of("env", "app");

    public PromQlTemplate {
        if (text.isBlank() || text.length() > LENGTH_MAX)
            throw new IllegalArgumentException(
                    "promql: " + text.strip().length() + " characters (expected: 1.." + LENGTH_MAX + ")");
        Matcher found = PLACEHOLDER.matcher(text);
        while (found.find()) requireLabelValue(text, found.start(), found.group(1));
    }

    /** Outside quotes a name would be read as PromQL, and after {@code =} a list of names would match nothing. */
    private static void requireLabelValue(String text, int position, String name) {
        int opening = findOpeningQuote(text, position);
        String before = opening < 0 ? "" : text.substring(0, opening).strip();
        boolean single = SINGLE_NAMES.contains(name);
        if (single ? opening < 0 : !before.endsWith("=~") && !before.endsWith("!~"))
            throw new IllegalArgumentException("promql: $" + name + " is in the wrong place (expected: in a label"
                    + " matcher, as in {" + (single ? "job=" : "pod=~") + "\"$" + name + "\"})");
    }

    /** Returns the index of the quote that opens the string around a position, or -1 outside strings. */
    private static int findOpeningQuote(String text, int position) {
        int opening = -1;
        int at = 0;
        while (at < position) {
            char c = text.charAt(at);
            if (opening < 0) {
                if (c == '"' || c == '\'' || c == '`') opening = at;
                else if (c == '#') at = text.indexOf('\n', at) < 0 ? position : text.indexOf('\n', at);
            } else if (c == text.charAt(opening)) {
                opening = -1;
            } else if (c == '\\' && text.charAt(opening) != '`') {
                at++;
            }
            at++;
        }
        return opening;
    }

    /** Returns whether the query contains the placeholder with this name. */
    public boolean uses(String name) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .anyMatch(found -> found.group(1).equals(name));
    }

    /** Returns the longest range or offset in the query; 0 without any. */
    public long longestWindowMillis() {
        return WINDOW.matcher(text.replaceAll(STRING, ""))
                .results()
                .flatMap(window -> DurationText.parse(window.group(1), "", "ms", "s", "m", "h", "d", "w", "y").stream())
                .mapToLong(Duration::toMillis)
                .max()
                .orElse(0);
    }

    /** Returns whether the query refers to the groups of a rollout, which only a guard has. */
    public boolean usesGroups() {
        return uses("canary") || uses("baseline") || uses("group");
    }

    /**
     * Returns a query that has a result only if one of this query's metrics exists for the updated instances. Without it,
     * {@code or vector(0)} would hide a misspelt metric or a wrong label. Returns an empty string if the query names no
     * instances, or tests for absence itself.
     */
    public String toPresenceQuery() {
        String selectors = SELECTOR.matcher(text)
                .results()
                .flatMap(selector -> INSTANCE_MATCHER
                        .matcher(selector.group(2))
                        .results()
                        .map(matcher -> selector.group(1) + "{" + matcher.group() + "}"))
                .distinct()
                .collect(Collectors.joining(" or "));
        return selectors.isEmpty() || text.matches("(?s).*\\babsent(_over_time)?\\s*\\(.*")
                ? ""
                : "count(" + selectors + ")";
    }

    /** Returns the length that {@link #fill} would produce, or fails with {@code TOO_LARGE} if that is above the limit. */
    public static long measureFilled(String query, Map<String, String> values) {
        long length = query.length();
        for (Matcher found = PLACEHOLDER.matcher(query); found.find(); )
            length += values.getOrDefault(found.group(1), found.group()).length()
                    - found.group().length();
        if (length > FILLED_LENGTH_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "promql: " + length + " characters with its placeholders filled (expected: <= " + FILLED_LENGTH_MAX
                            + ")");
        return length;
    }

    /** Replaces the placeholders that have an entry, and keeps the others. Fails as {@link #measureFilled} does. */
    public static String fill(String query, Map<String, String> values) {
        measureFilled(query, values);
        return PLACEHOLDER
                .matcher(query)
                .replaceAll(found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group())));
    }

    /**
     * Returns a regular expression that matches exactly these instance ids. It has no quote or backslash, so it means the
     * same in every kind of PromQL string.
     */
    public static String matchAny(Collection<String> instances) {
        // An empty alternative would match every series that lacks the label.
        if (instances.isEmpty()) return "(?:a^)";
        return instances.stream()
                .map(id -> Names.require("instance", id).replace(".", "[.]"))
                .collect(Collectors.joining("|", "(?:", ")"));
    }
}
