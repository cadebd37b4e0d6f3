package dev.attune.model.flags;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.DoubleBinaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The operators of targeting rules that depend only on the values of their arguments, and the paths of attributes. */
final class RuleFunctions {
    /** Stands for an attribute that is absent, and not merely null. */
    static final Object MISSING = new Object();

    private static final Pattern PATH_SEPARATOR = Pattern.compile("(?<!\\\\)\\.");
    private static final Pattern INDEX = Pattern.compile("0|[1-9][0-9]{0,8}");

    private RuleFunctions() {}

    static @Nullable Object apply(String operator, List<?> arguments) {
        return switch (operator) {
            case "+" -> fold(arguments, 0, Double::sum);
            case "*" -> fold(arguments, 1, (left, right) -> left * right);
            case "-" -> fold(arguments, 0, (left, right) -> left - right);
            case "/" -> fold(arguments, 1, (left, right) -> right == 0 ? Double.NaN : left / right);
            case "%" -> fold(arguments, Double.NaN, (left, right) -> left % right);
            case "max" -> fold(requireNumbers(arguments), Double.NEGATIVE_INFINITY, Math::max);
            case "min" -> fold(requireNumbers(arguments), Double.POSITIVE_INFINITY, Math::min);
            case "in" -> contains(argument(arguments, 1), argument(arguments, 0));
            case "cat" -> RuleValues.join(arguments, "", "null");
            case "substr" -> substring(arguments);
            case "merge" -> merge(arguments);
            case "starts_with" -> testStrings(arguments, String::startsWith);
            case "ends_with" -> testStrings(arguments, String::endsWith);
            case "sem_ver" -> SemanticVersion.evaluate(arguments);
            default -> throw new IllegalArgumentException("operator: " + operator + " (expected: a known one)");
        };
    }

    static @Nullable Object argument(List<?> arguments, int index) {
        return index < arguments.size() ? arguments.get(index) : null;
    }

    /** Returns the names in the path of an attribute. A backslash escapes a dot. */
    static List<String> splitPath(@Nullable Object path) {
        String text = path == null ? "" : RuleValues.toText(path);
        if (text.isEmpty()) return List.of();
        return Arrays.stream(PATH_SEPARATOR.split(text, -1))
                .map(name -> name.replace("\\.", "."))
                .toList();
    }

    /** Returns a member or an element, or else {@link #MISSING}. */
    static @Nullable Object findChild(@Nullable Object parent, String name) {
        if (parent instanceof Map<?, ?> object) {
            Object member = object.get(name);
            return member != null || object.containsKey(name) ? member : MISSING;
        }
        if (parent instanceof String text && name.equals("length")) return text.length();
        if (!(parent instanceof List<?> array)) return MISSING;
        if (name.equals("length")) return array.size();
        int index = INDEX.matcher(name).matches() ? Integer.parseInt(name) : array.size();
        return index < array.size() ? array.get(index) : MISSING;
    }

    /** The implicit value is the left operand if there is only one argument. */
    private static double fold(List<?> arguments, double implicit, DoubleBinaryOperator operation) {
        int start = arguments.size() > 1 ? 1 : 0;
        double result = start == 0 ? implicit : RuleValues.requireNumber(arguments.get(0));
        for (Object operand : arguments.subList(start, arguments.size()))
            result = operation.applyAsDouble(result, RuleValues.requireNumber(operand));
        if (Double.isNaN(result)) throw new RuleException("the result of a calculation is not a number");
        return result;
    }

    private static List<?> requireNumbers(List<?> arguments) {
        if (arguments.isEmpty() || !arguments.stream().allMatch(Number.class::isInstance))
            throw new RuleException("min and max take numbers");
        return arguments;
    }

    private static boolean contains(@Nullable Object container, @Nullable Object wanted) {
        if (container instanceof String text) return !text.isEmpty() && text.contains(RuleValues.toText(wanted));
        if (container instanceof List<?> array) {
            if (wanted instanceof String) return array.contains(wanted);
            return array.stream().anyMatch(element -> RuleValues.isStrictlyEqual(element, wanted));
        }
        if (container instanceof Map<?, ?> || RuleValues.isTruthy(container))
            throw new RuleException("in searches an array or a string");
        return false;
    }

    private static String substring(List<?> arguments) {
        if (!(argument(arguments, 0) instanceof String text)) throw new RuleException("substr takes a string");
        String rest = text.substring(position(argument(arguments, 1), text));
        return arguments.size() < 3 ? rest : rest.substring(0, position(arguments.get(2), rest));
    }

    /** Returns an index into the string. A negative number counts from the end. */
    private static int position(@Nullable Object number, String text) {
        int index = (int) RuleValues.toNumber(number);
        return index < 0 ? Math.max(0, text.length() + index) : Math.min(index, text.length());
    }

    private static List<?> merge(List<?> arguments) {
        List<@Nullable Object> merged = new ArrayList<>();
        for (Object argument : arguments) {
            if (argument instanceof List<?> array) merged.addAll(array);
            else merged.add(argument);
        }
        return merged;
    }

    private static @Nullable Boolean testStrings(List<?> arguments, BiPredicate<String, String> test) {
        if (arguments.size() == 2 && arguments.get(0) instanceof String text && arguments.get(1) instanceof String part)
            return test.test(text, part);
        return null;
    }
}
