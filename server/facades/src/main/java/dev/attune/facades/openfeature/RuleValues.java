package dev.attune.facades.openfeature;

import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterables;
import dev.attune.model.config.Release;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** The type conversions of targeting rules. JsonLogic defines them as those of JavaScript. */
final class RuleValues {
    private static final Pattern DECIMAL =
            Pattern.compile("[+-]?(?:(?:[0-9]++(?:\\.[0-9]*+)?|\\.[0-9]++)(?:[eE][+-]?[0-9]++)?|Infinity)");
    private static final Pattern HEXADECIMAL = Pattern.compile("0[xX][0-9a-fA-F]{1,256}");

    private RuleValues() {}

    /** Returns false for null, false, zero, and empty strings, arrays and objects. */
    static boolean isTruthy(JsonNode value) {
        if (value.isContainerNode()) return !value.isEmpty();
        if (value.isTextual()) return !value.asText().isEmpty();
        return toNumber(value) != 0;
    }

    /** Returns NaN for a value that is not numeric. */
    static double toNumber(JsonNode value) {
        if (value.isContainerNode()) return Double.NaN;
        if (!value.isTextual()) return value.asDouble();
        String text = value.asText().strip();
        if (text.isEmpty()) return 0;
        if (DECIMAL.matcher(text).matches()) return Double.parseDouble(text);
        return HEXADECIMAL.matcher(text).matches() ? new BigInteger(text.substring(2), 16).doubleValue() : Double.NaN;
    }

    static double requireNumber(JsonNode value) {
        double number = toNumber(value);
        if (Double.isNaN(number)) throw new RuleException("an operand is not a number");
        return number;
    }

    static String toText(JsonNode value) {
        if (value.isNumber()) return format(value.asDouble());
        if (value.isObject()) return "[object Object]";
        if (!value.isArray()) return value.asText();
        return join(",", Iterables.transform(value, element -> element.isNull() ? "" : toText(element)));
    }

    /** Joins strings, which may repeat a long value, up to the size of a file. */
    static String join(String separator, Iterable<String> parts) {
        StringJoiner joined = new StringJoiner(separator);
        for (String part : parts)
            if (joined.add(part).length() > Release.TEXT_BYTES_MAX)
                throw new RuleException("it builds a string that is too long");
        return joined.toString();
    }

    private static String format(double number) {
        if (!Double.isFinite(number)) return Double.toString(number);
        BigDecimal shortest = new BigDecimal(NumberOutput.toString(number, true)).stripTrailingZeros();
        double size = Math.abs(number);
        return size == 0 || (size >= 1e-6 && size < 1e21)
                ? shortest.toPlainString()
                : shortest.toString().replace('E', 'e');
    }

    /** Implements {@code ===}. Arrays and objects equal nothing. */
    static boolean isStrictlyEqual(JsonNode left, JsonNode right) {
        if (left.isNumber() && right.isNumber()) return left.asDouble() == right.asDouble();
        return !left.isContainerNode() && left.equals(right);
    }

    /** Applies one of the comparison operators. Two strings are compared by character, other values as numbers. */
    static boolean compare(String operator, JsonNode left, JsonNode right) {
        boolean strings = left.isTextual() && right.isTextual();
        double first = strings ? left.asText().compareTo(right.asText()) : toNumber(left);
        double second = strings ? 0 : toNumber(right);
        boolean equal = left.isNull() || right.isNull() ? left.equals(right) : first == second;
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
