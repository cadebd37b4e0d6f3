package dev.attune.facades.openfeature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.DoubleBinaryOperator;
import java.util.regex.Pattern;

/** The operators of targeting rules that evaluate all of their arguments first. */
final class RuleFunctions {
    private static final Splitter PATH_SEPARATOR = Splitter.onPattern("(?<!\\\\)\\.");
    private static final Pattern INDEX = Pattern.compile("0|[1-9][0-9]{0,8}");

    private RuleFunctions() {}

    /** @param data the evaluation context, or the current element inside an array operator */
    static JsonNode apply(String operator, List<JsonNode> arguments, JsonNode data) {
        JsonNode first = argument(arguments, 0);
        JsonNode second = argument(arguments, 1);
        return switch (operator) {
            case "var" -> readVariable(data, first, second);
            case "missing" -> findMissing(data, first.isArray() ? first : arguments);
            case "missing_some" -> findMissingSome(data, first, second);
            case "!" -> BooleanNode.valueOf(!RuleValues.isTruthy(first));
            case "!!" -> BooleanNode.valueOf(RuleValues.isTruthy(first));
            case "+" -> fold(arguments, 0, Double::sum);
            case "*" -> fold(arguments, 1, (left, right) -> left * right);
            case "-" -> fold(arguments, 0, (left, right) -> left - right);
            case "/" -> fold(arguments, 1, (left, right) -> right == 0 ? Double.NaN : left / right);
            case "%" -> fold(arguments, Double.NaN, (left, right) -> left % right);
            case "max" -> fold(requireNumbers(arguments), Double.NEGATIVE_INFINITY, Math::max);
            case "min" -> fold(requireNumbers(arguments), Double.POSITIVE_INFINITY, Math::min);
            case "in" -> BooleanNode.valueOf(contains(second, first));
            case "cat" -> concatenate(arguments);
            case "substr" -> substring(arguments);
            case "merge" -> merge(arguments);
            case "starts_with" -> testStrings(arguments, String::startsWith);
            case "ends_with" -> testStrings(arguments, String::endsWith);
            case "sem_ver" -> SemanticVersion.evaluate(arguments);
            default -> throw new IllegalArgumentException("operator: " + operator + " (expected: a known one)");
        };
    }

    static JsonNode argument(List<JsonNode> arguments, int index) {
        return index < arguments.size() ? arguments.get(index) : NullNode.instance;
    }

    private static JsonNode readVariable(JsonNode data, JsonNode path, JsonNode fallback) {
        JsonNode value = find(data, path);
        return value.isNull() || value.isMissingNode() ? fallback : value;
    }

    private static JsonNode find(JsonNode data, JsonNode path) {
        String text = path.isNull() ? "" : RuleValues.toText(path);
        if (text.isEmpty()) return data;
        JsonNode value = data;
        for (String step : PATH_SEPARATOR.split(text)) value = findChild(value, step.replace("\\.", "."));
        return value;
    }

    private static JsonNode findChild(JsonNode parent, String name) {
        if (parent.isObject()) return parent.path(name);
        if (name.equals("length") && parent.isArray()) return IntNode.valueOf(parent.size());
        if (name.equals("length") && parent.isTextual())
            return IntNode.valueOf(parent.asText().length());
        return INDEX.matcher(name).matches() ? parent.path(Integer.parseInt(name)) : MissingNode.getInstance();
    }

    private static ArrayNode findMissing(JsonNode data, Iterable<JsonNode> paths) {
        ArrayNode missing = JsonNodeFactory.instance.arrayNode();
        for (JsonNode path : paths) if (find(data, path).isMissingNode()) missing.add(path);
        return missing;
    }

    private static JsonNode findMissingSome(JsonNode data, JsonNode required, JsonNode paths) {
        ArrayNode missing = findMissing(data, paths);
        return paths.size() - missing.size() >= RuleValues.toNumber(required) ? missing.removeAll() : missing;
    }

    /** @param implicit the left operand if there is only one argument */
    private static JsonNode fold(List<JsonNode> arguments, double implicit, DoubleBinaryOperator operation) {
        int start = arguments.size() > 1 ? 1 : 0;
        double result = start == 0 ? implicit : RuleValues.requireNumber(arguments.get(0));
        for (JsonNode operand : arguments.subList(start, arguments.size()))
            result = operation.applyAsDouble(result, RuleValues.requireNumber(operand));
        if (Double.isNaN(result)) throw new RuleException("the result of a calculation is not a number");
        return DoubleNode.valueOf(result);
    }

    private static List<JsonNode> requireNumbers(List<JsonNode> arguments) {
        if (arguments.isEmpty() || !arguments.stream().allMatch(JsonNode::isNumber))
            throw new RuleException("min and max take numbers");
        return arguments;
    }

    private static boolean contains(JsonNode container, JsonNode wanted) {
        if (!container.isObject() && !RuleValues.isTruthy(container)) return false;
        if (container.isTextual()) return container.asText().contains(RuleValues.toText(wanted));
        if (!container.isArray()) throw new RuleException("in searches an array or a string");
        for (JsonNode element : container) if (RuleValues.isStrictlyEqual(element, wanted)) return true;
        return false;
    }

    private static JsonNode concatenate(List<JsonNode> arguments) {
        return TextNode.valueOf(RuleValues.join("", Iterables.transform(arguments, RuleValues::toText)));
    }

    private static JsonNode substring(List<JsonNode> arguments) {
        if (!argument(arguments, 0).isTextual()) throw new RuleException("substr takes a string");
        String text = arguments.get(0).asText();
        String rest = text.substring(position(argument(arguments, 1), text));
        return TextNode.valueOf(arguments.size() < 3 ? rest : rest.substring(0, position(arguments.get(2), rest)));
    }

    /** Returns an index into the string. A negative number counts from the end. */
    private static int position(JsonNode number, String text) {
        int index = (int) RuleValues.toNumber(number);
        return index < 0 ? Math.max(0, text.length() + index) : Math.min(index, text.length());
    }

    private static JsonNode merge(List<JsonNode> arguments) {
        ArrayNode merged = JsonNodeFactory.instance.arrayNode();
        for (JsonNode argument : arguments) {
            if (argument instanceof ArrayNode array) merged.addAll(array);
            else merged.add(argument);
        }
        return merged;
    }

    private static JsonNode testStrings(List<JsonNode> arguments, BiPredicate<String, String> test) {
        if (arguments.size() != 2 || !arguments.stream().allMatch(JsonNode::isTextual)) return NullNode.instance;
        return BooleanNode.valueOf(
                test.test(arguments.get(0).asText(), arguments.get(1).asText()));
    }
}
