package dev.attune.model.flags;

import dev.attune.model.config.Release;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The type conversions of targeting rules. JsonLogic defines them as those of JavaScript. */
final class RuleValues {
    private static final Pattern DECIMAL =
            Pattern.compile("[+-]?(?:(?:[0-9]++(?:\\.[0-9]*+)?|\\.[0-9]++)(?:[eE][+-]?[0-9]++)?|Infinity)");
    private static final Pattern HEXADECIMAL = Pattern.compile("0[xX][0-9a-fA-F]{1,256}");
    private static final int EXACT_DIGITS = 15;

    private RuleValues() {}

    /** Tests the frequent classes first, because a failing test of an interface is slow before Java 23. */
    static boolean isContainer(@Nullable Object value) {
        return !(value == null || value instanceof String || value instanceof Boolean || value instanceof Number);
    }

    /** Returns the values in an array or an object; none for other values. */
    static Collection<?> children(@Nullable Object value) {
        if (value instanceof Map<?, ?> object) return object.values();
        return value instanceof List<?> array ? array : List.of();
    }

    /** Returns false for null, false, zero, and empty strings, arrays and objects. */
    static boolean isTruthy(@Nullable Object value) {
        if (value instanceof Boolean truth) return truth;
        if (value instanceof String text) return !text.isEmpty();
        return isContainer(value) ? !children(value).isEmpty() : toNumber(value) != 0;
    }

    /** Returns NaN for a value that is not numeric. */
    static double toNumber(@Nullable Object value) {
        if (value == null) return 0;
        if (value instanceof Number number) return number.doubleValue();
        if (value instanceof Boolean truth) return truth ? 1 : 0;
        if (!(value instanceof String written)) return Double.NaN;
        String text = written.strip();
        if (text.isEmpty()) return 0;
        if (DECIMAL.matcher(text).matches()) return Double.parseDouble(text);
        return HEXADECIMAL.matcher(text).matches() ? new BigInteger(text.substring(2), 16).doubleValue() : Double.NaN;
    }

    static double requireNumber(@Nullable Object value) {
        double number = toNumber(value);
        if (Double.isNaN(number)) throw new RuleException("an operand is not a number");
        return number;
    }

    static String toText(@Nullable Object value) {
        if (value instanceof Number number) return format(number.doubleValue());
        if (!isContainer(value)) return String.valueOf(value);
        return value instanceof List<?> array ? join(array, ",", "") : "[object Object]";
    }

    /** Joins values, which may repeat a long string, up to the size of a file. */
    static String join(List<?> parts, String separator, String forNull) {
        StringJoiner joined = new StringJoiner(separator);
        for (Object part : parts)
            if (joined.add(part == null ? forNull : toText(part)).length() > Release.TEXT_BYTES_MAX)
                throw new RuleException("it builds a string that is too long");
        return joined.toString();
    }

    private static String format(double number) {
        if (!Double.isFinite(number)) return Double.toString(number);
        BigDecimal shortest = BigDecimal.valueOf(number);
        // Before Java 19, that can have more digits than needed.
        for (int digits = EXACT_DIGITS; digits < shortest.precision(); digits++) {
            BigDecimal rounded = shortest.round(new MathContext(digits));
            if (rounded.doubleValue() == number) shortest = rounded;
        }
        double size = Math.abs(number);
        return size == 0 || (size >= 1e-6 && size < 1e21)
                ? shortest.stripTrailingZeros().toPlainString()
                : shortest.stripTrailingZeros().toString().replace('E', 'e');
    }

    /** Implements {@code ===}. Arrays and objects equal nothing. */
    static boolean isStrictlyEqual(@Nullable Object left, @Nullable Object right) {
        if (left instanceof Number first && right instanceof Number second)
            return first.doubleValue() == second.doubleValue();
        return !isContainer(left) && Objects.equals(left, right);
    }

    /** Applies one of the comparison operators. Two strings are compared by character, other values as numbers. */
    static boolean compare(String operator, @Nullable Object left, @Nullable Object right) {
        boolean strings = left instanceof String && right instanceof String;
        double first = strings ? toText(left).compareTo(toText(right)) : toNumber(left);
        double second = strings ? 0 : toNumber(right);
        boolean equal = left == null || right == null ? Objects.equals(left, right) : first == second;
        return switch (operator) {
            case "===" -> isStrictlyEqual(left, right);
            case "!==" -> !isStrictlyEqual(left, right);
            case "==" -> equal;
            case "!=" -> !equal;
            case "<" -> first < second;
            case "<=" -> first <= second;
            case ">" -> first > second;
            case ">=" -> first >= second;
            default -> throw new IllegalArgumentException("operator: " + operator + " (expected: a comparison)");
        };
    }
}
