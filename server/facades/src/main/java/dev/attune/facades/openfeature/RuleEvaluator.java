package dev.attune.facades.openfeature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Evaluates one targeting rule for one context: JsonLogic plus flagd's operators, with the results of flagd's JavaScript
 * evaluator. Java's JsonLogic libraries convert and compare values differently. Not thread-safe.
 */
final class RuleEvaluator {
    /** Rules run on event loops, so the work of one evaluation is limited. A step is one value or 16 characters. */
    static final int STEPS_MAX = 1_000_000;

    private static final int CHARACTERS_PER_STEP = 16;
    private static final int ARRAY_STEPS = 4;
    private static final int NESTING_MAX = 128;
    private static final int COMPARISONS_PER_STEP = 1_024;

    private final Bucketing bucketing;
    private long steps;

    RuleEvaluator(Bucketing bucketing) {
        this.bucketing = bucketing;
    }

    /**
     * @param rule has only known operators and no references
     * @throws RuleException if an operator cannot handle its arguments, or the evaluation exceeds its limits
     */
    JsonNode evaluate(JsonNode rule, JsonNode data) {
        if (rule.isArray()) {
            charge(ARRAY_STEPS);
            ArrayNode values = JsonNodeFactory.instance.arrayNode(rule.size());
            for (JsonNode element : rule) values.add(evaluate(element, data));
            return values;
        }
        JsonNode result = rule;
        if (rule.isObject() && !rule.isEmpty()) {
            Map.Entry<String, JsonNode> operation = rule.properties().iterator().next();
            result = apply(operation.getKey(), operation.getValue(), data);
        }
        count(result, 0);
        return result;
    }

    long steps() {
        return steps;
    }

    private void charge(long more) {
        steps += more;
        if (steps > STEPS_MAX) throw new RuleException("it takes more than " + STEPS_MAX + " steps");
    }

    /** A search in a string may compare the wanted text at every position. */
    private JsonNode search(List<JsonNode> arguments, JsonNode data) {
        JsonNode container = RuleFunctions.argument(arguments, 1);
        if (container.isTextual())
            charge((long) container.asText().length()
                    * RuleValues.toText(arguments.get(0)).length()
                    / COMPARISONS_PER_STEP);
        return RuleFunctions.apply("in", arguments, data);
    }

    /** Charges the size of a value, which bounds the work and the memory of the operator that receives it. */
    private void count(JsonNode value, int depth) {
        charge(1L + (value.isTextual() ? value.asText().length() / CHARACTERS_PER_STEP : 0));
        if (depth > NESTING_MAX) throw new RuleException("it builds a value that is nested too deeply");
        if (value.isContainerNode()) for (JsonNode child : value) count(child, depth + 1);
    }

    private JsonNode apply(String operator, JsonNode operands, JsonNode data) {
        List<JsonNode> rules = toList(operands);
        return switch (operator) {
            case "if", "?:" -> choose(rules, data);
            case "and" -> findFirst(false, rules, data);
            case "or" -> findFirst(true, rules, data);
            case "==", "===", "!=", "!==", "<", "<=", ">", ">=" -> BooleanNode.valueOf(compare(operator, rules, data));
            case "map", "filter" -> transform(operator.equals("filter"), rules, data);
            case "all", "some", "none" -> BooleanNode.valueOf(quantify(operator, rules, data));
            case "in" -> search(toList(evaluate(operands, data)), data);
            case "reduce" -> reduce(rules, data);
            case "fractional" -> bucketing.evaluate(toList(evaluate(operands, data)), data);
            case "!", "!!" -> RuleFunctions.apply(operator, List.of(evaluate(rules, 0, data)), data);
            // A single operand that yields an array supplies the argument list, as in {"max": {"var": "scores"}}.
            default -> RuleFunctions.apply(operator, toList(evaluate(operands, data)), data);
        };
    }

    private JsonNode evaluate(List<JsonNode> rules, int index, JsonNode data) {
        return evaluate(RuleFunctions.argument(rules, index), data);
    }

    private static List<JsonNode> toList(JsonNode value) {
        if (!value.isArray()) return List.of(value);
        List<JsonNode> elements = new ArrayList<>(value.size());
        value.forEach(elements::add);
        return elements;
    }

    private JsonNode choose(List<JsonNode> rules, JsonNode data) {
        int next = 0;
        for (; next + 1 < rules.size(); next += 2)
            if (RuleValues.isTruthy(evaluate(rules, next, data))) return evaluate(rules, next + 1, data);
        return evaluate(rules, next, data);
    }

    /** Returns the first value with this truthiness, or else the last value. */
    private JsonNode findFirst(boolean truthy, List<JsonNode> rules, JsonNode data) {
        JsonNode value = NullNode.instance;
        for (JsonNode rule : rules) {
            value = evaluate(rule, data);
            if (RuleValues.isTruthy(value) == truthy) break;
        }
        return value;
    }

    private boolean compare(String operator, List<JsonNode> rules, JsonNode data) {
        if (rules.size() < 2) throw new RuleException(operator + " takes two arguments");
        boolean strict = operator.equals("===") || operator.equals("!==");
        JsonNode left = evaluate(rules, 0, data);
        for (JsonNode rule : rules.subList(1, rules.size())) {
            JsonNode right = evaluate(rule, data);
            // flagd's evaluator applies JavaScript's operator directly to an attribute on the right.
            boolean direct = strict || rule.has("var");
            if (direct && !strict && right.isContainerNode()) throw new RuleException("an operand is not a number");
            boolean holds = direct || (isStringOrNull(left) && isStringOrNull(right))
                    ? RuleValues.compare(operator, left, right)
                    : RuleValues.compare(operator, toNumber(left), toNumber(right));
            if (!holds) return false;
            left = right;
        }
        return true;
    }

    private static boolean isStringOrNull(JsonNode value) {
        return value.isTextual() || value.isNull();
    }

    private static JsonNode toNumber(JsonNode value) {
        return DoubleNode.valueOf(RuleValues.requireNumber(value));
    }

    /** Returns the array that the first argument yields. An absent attribute counts as an empty array. */
    private JsonNode readElements(List<JsonNode> rules, JsonNode data) {
        JsonNode elements = evaluate(rules, 0, data);
        if (elements.isArray()) return elements;
        if (elements.isObject() || RuleValues.isTruthy(elements)) throw new RuleException("an operand is not an array");
        return JsonNodeFactory.instance.arrayNode();
    }

    private JsonNode transform(boolean filter, List<JsonNode> rules, JsonNode data) {
        ArrayNode results = JsonNodeFactory.instance.arrayNode();
        for (JsonNode element : readElements(rules, data)) {
            JsonNode value = evaluate(rules, 1, element);
            if (!filter) results.add(value);
            else if (RuleValues.isTruthy(value)) results.add(element);
        }
        return results;
    }

    private boolean quantify(String operator, List<JsonNode> rules, JsonNode data) {
        boolean all = operator.equals("all");
        JsonNode elements = readElements(rules, data);
        for (JsonNode element : elements)
            if (RuleValues.isTruthy(evaluate(rules, 1, element)) != all) return operator.equals("some");
        return all ? !elements.isEmpty() : operator.equals("none");
    }

    private JsonNode reduce(List<JsonNode> rules, JsonNode data) {
        JsonNode elements = readElements(rules, data);
        JsonNode accumulator = evaluate(rules, 2, data);
        for (JsonNode element : elements) {
            ObjectNode scope = JsonNodeFactory.instance.objectNode();
            scope.set("current", element);
            scope.set("accumulator", accumulator);
            accumulator = evaluate(rules, 1, scope);
        }
        return accumulator;
    }
}
