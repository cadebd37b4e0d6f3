package dev.attune.model.flags;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A version as flagd's {@code sem_ver} operator reads it. A leading {@code v} is allowed, and missing parts are zero.
 *
 * @param numbers major, minor and patch, without leading zeros
 * @param preRelease the identifiers after the hyphen
 */
record SemanticVersion(List<String> numbers, List<String> preRelease) {
    private static final int LENGTH_MAX = 256;
    private static final String NUMBER = "(0|[1-9][0-9]*)";
    private static final String IDENTIFIER = "(?:0|[1-9][0-9]*+|[0-9]*+[a-zA-Z-][0-9a-zA-Z-]*+)";
    private static final Pattern SYNTAX = Pattern.compile("[vV]?" + NUMBER + "(?:\\." + NUMBER + "(?:\\." + NUMBER
            + "(?:-(" + IDENTIFIER + "(?:\\." + IDENTIFIER + ")*))?(?:\\+[0-9a-zA-Z-]++(?:\\.[0-9a-zA-Z-]++)*)?)?)?");

    /** Evaluates the operator. Returns null unless the arguments are a version, a comparison and a version. */
    static @Nullable Boolean evaluate(List<?> arguments) {
        if (arguments.size() != 3) return null;
        SemanticVersion left = parse(arguments.get(0)).orElse(null);
        SemanticVersion right = parse(arguments.get(2)).orElse(null);
        if (left == null || right == null) return null;
        int order = left.order(right);
        return switch (arguments.get(1) instanceof String comparison ? comparison : "") {
            case "=" -> order == 0;
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            case "^" -> left.numbers.get(0).equals(right.numbers.get(0));
            case "~" -> left.numbers.subList(0, 2).equals(right.numbers.subList(0, 2));
            default -> null;
        };
    }

    private static Optional<SemanticVersion> parse(@Nullable Object value) {
        String text = RuleValues.toText(value).strip();
        Matcher parts = SYNTAX.matcher(text);
        if (text.length() > LENGTH_MAX || !parts.matches()) return Optional.empty();
        return Optional.of(new SemanticVersion(
                List.of(number(parts, 1), number(parts, 2), number(parts, 3)),
                parts.group(4) == null ? List.of() : List.of(parts.group(4).split("\\.", -1))));
    }

    private static String number(Matcher parts, int group) {
        return parts.group(group) == null ? "0" : parts.group(group);
    }

    private int order(SemanticVersion other) {
        int order = order(numbers, other.numbers);
        if (order != 0) return order;
        if (preRelease.isEmpty() || other.preRelease.isEmpty())
            return Boolean.compare(preRelease.isEmpty(), other.preRelease.isEmpty());
        return order(preRelease, other.preRelease);
    }

    private static int order(List<String> left, List<String> right) {
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            String first = left.get(i);
            String second = right.get(i);
            if (isNumeric(first) != isNumeric(second)) return isNumeric(first) ? -1 : 1;
            if (isNumeric(first) && first.length() != second.length()) return first.length() - second.length();
            if (!first.equals(second)) return first.compareTo(second);
        }
        return left.size() - right.size();
    }

    private static boolean isNumeric(String identifier) {
        return identifier.chars().allMatch(Character::isDigit);
    }
}
