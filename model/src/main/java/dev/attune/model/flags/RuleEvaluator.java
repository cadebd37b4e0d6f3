package dev.attune.model.flags;

import dev.attune.model.flags.RuleNode.Attribute;
import dev.attune.model.flags.RuleNode.Constant;
import dev.attune.model.flags.RuleNode.Fractional;
import dev.attune.model.flags.RuleNode.Operation;
import dev.attune.model.flags.RuleNode.Sequence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates one targeting rule for one context: JsonLogic plus flagd's operators, with the results of flagd's JavaScript
 * evaluator. Java's JsonLogic libraries convert and compare values differently. Not thread-safe.
 */
final class RuleEvaluator {
    /** Rules run on event loops, so the work of one evaluation is limited. A step is one value or 16 characters. */
    static final int STEPS_MAX = 1_000_000;

    static final int ARRAY_STEPS = 4;

    private static final int CHARACTERS_PER_STEP = 16;
    private static final int NESTING_MAX = 128;
    private static final int COMPARISONS_PER_STEP = 1_024;
    private static final String PROPERTIES = "$flagd";
    private static final List<String> TARGETING_KEY = List.of("targetingKey");
    private static final Object MISSING = RuleFunctions.MISSING;

    private final String flagKey;
    private final Bucketing bucketing;
    private final Map<String, ?> context;
    private final LongSupplier epochMillis;
    private long steps;
    // What the latest fractional has done.
    private @Nullable Buckets drawnFrom;
    private int userHash;

    RuleEvaluator(String flagKey, Bucketing bucketing, Map<String, ?> context, LongSupplier epochMillis) {
        this.flagKey = flagKey;
        this.bucketing = bucketing;
        this.context = context;
        this.epochMillis = epochMillis;
    }

    /** Throws a {@link RuleException} if an operator cannot handle its arguments, or the evaluation exceeds its limits. */
    @Nullable Object evaluate(RuleNode rule) {
        return evaluate(rule, context);
    }

    long steps() {
        return steps;
    }

    /** Returns whether the last step of the evaluation drew its result with these shares. */
    boolean hasDrawn(@Nullable Object result, @Nullable Buckets shares) {
        if (drawnFrom == null || shares == null) return false;
        return drawnFrom.hasSameShares(shares) && Objects.equals(drawnFrom.select(userHash), result);
    }

    int userHash() {
        return userHash;
    }

    /** Returns the steps that a value counts as, without its elements. */
    static long countSteps(@Nullable Object value) {
        return 1L + (value instanceof String text ? text.length() / CHARACTERS_PER_STEP : 0);
    }

    /** The data is the context, or the current element inside an array operator. */
    private @Nullable Object evaluate(RuleNode rule, @Nullable Object data) {
        if (rule instanceof Constant constant) {
            charge(constant.steps());
            return constant.value();
        }
        if (rule instanceof Sequence sequence) return evaluateEach(sequence.elements(), data);
        Object result;
        if (rule instanceof Attribute attribute)
            result = read(attribute.path(), evaluate(attribute.fallback(), data), data);
        else if (rule instanceof Fractional fractional) result = draw(fractional, data);
        else result = apply((Operation) rule, data);
        count(result, 0);
        return result;
    }

    private @Nullable Object evaluate(List<RuleNode> rules, int index, @Nullable Object data) {
        return index < rules.size() ? evaluate(rules.get(index), data) : null;
    }

    private List<@Nullable Object> evaluateEach(List<RuleNode> rules, @Nullable Object data) {
        charge(ARRAY_STEPS);
        List<@Nullable Object> values = new ArrayList<>(rules.size());
        for (int i = 0; i < rules.size(); i++) values.add(evaluate(rules.get(i), data));
        return values;
    }

    private void charge(long more) {
        steps += more;
        if (steps > STEPS_MAX) throw new RuleException("it takes more than " + STEPS_MAX + " steps");
    }

    /** Charges the size of a value, which bounds the work and the memory of the operator that receives it. */
    private void count(@Nullable Object value, int depth) {
        charge(countSteps(value));
        if (depth > NESTING_MAX) throw new RuleException("it builds a value that is nested too deeply");
        if (RuleValues.isContainer(value)) for (Object child : RuleValues.children(value)) count(child, depth + 1);
    }

    private @Nullable Object apply(Operation operation, @Nullable Object data) {
        String operator = operation.operator();
        List<RuleNode> rules = operation.operands();
        return switch (operator) {
            case "if", "?:" -> choose(rules, data);
            case "and" -> findFirst(false, rules, data);
            case "or" -> findFirst(true, rules, data);
            case "==", "===", "!=", "!==", "<", "<=", ">", ">=" -> compare(operator, rules, data);
            case "map", "filter" -> transform(operator.equals("filter"), rules, data);
            case "all", "some", "none" -> quantify(operator, rules, data);
            case "reduce" -> reduce(rules, data);
            case "!" -> !RuleValues.isTruthy(evaluate(rules, 0, data));
            case "!!" -> RuleValues.isTruthy(evaluate(rules, 0, data));
            default -> call(operator, evaluateArguments(operation, data), data);
        };
    }

    /** A single operand that yields an array supplies the argument list, as in {"max": {"var": "scores"}}. */
    private List<?> evaluateArguments(Operation operation, @Nullable Object data) {
        if (!operation.spread()) return evaluateEach(operation.operands(), data);
        Object value = evaluate(operation.operands(), 0, data);
        return value instanceof List<?> values ? values : Collections.singletonList(value);
    }

    private @Nullable Object call(String operator, List<?> arguments, @Nullable Object data) {
        Object first = RuleFunctions.argument(arguments, 0);
        Object second = RuleFunctions.argument(arguments, 1);
        // A search in a string may compare the wanted text at every position.
        if (operator.equals("in") && second instanceof String text)
            charge((long) text.length() * RuleValues.toText(first).length() / COMPARISONS_PER_STEP);
        return switch (operator) {
            case "var" -> read(RuleFunctions.splitPath(first), second, data);
            case "missing" -> findMissing(first instanceof List<?> paths ? paths : arguments, data);
            case "missing_some" -> findMissingSome(first, second instanceof List<?> paths ? paths : List.of(), data);
            case "fractional" -> draw(arguments, data);
            default -> RuleFunctions.apply(operator, arguments);
        };
    }

    private @Nullable Object read(List<String> path, @Nullable Object fallback, @Nullable Object data) {
        Object value = find(path, data);
        return value == null || MISSING.equals(value) ? fallback : value;
    }

    @SuppressWarnings("ReferenceEquality") // An element of an array can equal the context.
    private @Nullable Object find(List<String> path, @Nullable Object data) {
        Object value = data;
        for (int i = 0; i < path.size(); i++)
            value = value == context && path.get(i).equals(PROPERTIES)
                    ? Map.of("flagKey", flagKey, "timestamp", epochMillis.getAsLong() / 1000)
                    : RuleFunctions.findChild(value, path.get(i));
        return value;
    }

    private List<?> findMissing(List<?> paths, @Nullable Object data) {
        List<@Nullable Object> missing = new ArrayList<>();
        for (Object path : paths) if (MISSING.equals(find(RuleFunctions.splitPath(path), data))) missing.add(path);
        return missing;
    }

    private List<?> findMissingSome(@Nullable Object required, List<?> paths, @Nullable Object data) {
        List<?> missing = findMissing(paths, data);
        return paths.size() - missing.size() >= RuleValues.toNumber(required) ? List.of() : missing;
    }

    private @Nullable Object draw(Fractional rule, @Nullable Object data) {
        RuleNode key = rule.key();
        if (key == null) return drawForUser(data, rule.buckets());
        return evaluate(key, data) instanceof String text ? draw(null, text, rule.buckets()) : null;
    }

    private @Nullable Object draw(List<?> arguments, @Nullable Object data) {
        String explicit = RuleFunctions.argument(arguments, 0) instanceof String text ? text : null;
        Buckets buckets = Buckets.parse(arguments.subList(explicit == null ? 0 : 1, arguments.size()), bucketing);
        if (buckets == null) return null;
        Object result = explicit == null ? drawForUser(data, buckets) : draw(null, explicit, buckets);
        // Computed shares may depend on the user.
        drawnFrom = null;
        return result;
    }

    private @Nullable Object draw(@Nullable String prefix, String key, Buckets buckets) {
        drawnFrom = buckets;
        userHash = bucketing.hashKey(prefix, key);
        return buckets.select(userHash);
    }

    /** Returns null, which selects the default variant, without a targeting key. */
    private @Nullable Object drawForUser(@Nullable Object data, Buckets buckets) {
        Object user = read(TARGETING_KEY, null, data);
        if (!RuleValues.isTruthy(user)) return null;
        count(user, 0);
        return draw(flagKey, RuleValues.toText(user), buckets);
    }

    private @Nullable Object choose(List<RuleNode> rules, @Nullable Object data) {
        int next = 0;
        for (; next + 1 < rules.size(); next += 2)
            if (RuleValues.isTruthy(evaluate(rules, next, data))) return evaluate(rules, next + 1, data);
        return evaluate(rules, next, data);
    }

    /** Returns the first value with this truthiness, or else the last value. */
    private @Nullable Object findFirst(boolean truthy, List<RuleNode> rules, @Nullable Object data) {
        Object value = null;
        for (RuleNode rule : rules) {
            value = evaluate(rule, data);
            if (RuleValues.isTruthy(value) == truthy) break;
        }
        return value;
    }

    private boolean compare(String operator, List<RuleNode> rules, @Nullable Object data) {
        if (rules.size() < 2) throw new RuleException(operator + " takes two arguments");
        boolean strict = operator.equals("===") || operator.equals("!==");
        Object left = evaluate(rules, 0, data);
        for (int i = 1; i < rules.size(); i++) {
            Object right = evaluate(rules, i, data);
            // flagd's evaluator applies JavaScript's operator directly to an attribute on the right.
            boolean direct = strict || isAttribute(rules.get(i));
            if (direct && !strict && RuleValues.isContainer(right))
                throw new RuleException("an operand is not a number");
            boolean holds = direct || (isStringOrNull(left) && isStringOrNull(right))
                    ? RuleValues.compare(operator, left, right)
                    : RuleValues.compare(operator, RuleValues.requireNumber(left), RuleValues.requireNumber(right));
            if (!holds) return false;
            left = right;
        }
        return true;
    }

    private static boolean isAttribute(RuleNode rule) {
        return rule instanceof Attribute
                || (rule instanceof Operation operation && operation.operator().equals("var"));
    }

    private static boolean isStringOrNull(@Nullable Object value) {
        return value == null || value instanceof String;
    }

    /** Returns the array that the first argument yields. An absent attribute counts as an empty array. */
    private List<?> readElements(List<RuleNode> rules, @Nullable Object data) {
        Object value = evaluate(rules, 0, data);
        if (value instanceof List<?> elements) return elements;
        if (value instanceof Map<?, ?> || RuleValues.isTruthy(value))
            throw new RuleException("an operand is not an array");
        return List.of();
    }

    private List<?> transform(boolean filter, List<RuleNode> rules, @Nullable Object data) {
        List<@Nullable Object> results = new ArrayList<>();
        for (Object element : readElements(rules, data)) {
            Object value = evaluate(rules, 1, element);
            if (!filter) results.add(value);
            else if (RuleValues.isTruthy(value)) results.add(element);
        }
        return results;
    }

    private boolean quantify(String operator, List<RuleNode> rules, @Nullable Object data) {
        boolean all = operator.equals("all");
        List<?> elements = readElements(rules, data);
        for (Object element : elements)
            if (RuleValues.isTruthy(evaluate(rules, 1, element)) != all) return operator.equals("some");
        return all ? !elements.isEmpty() : operator.equals("none");
    }

    private @Nullable Object reduce(List<RuleNode> rules, @Nullable Object data) {
        List<?> elements = readElements(rules, data);
        Object accumulator = evaluate(rules, 2, data);
        for (Object element : elements) {
            Map<String, @Nullable Object> scope = new LinkedHashMap<>();
            scope.put("current", element);
            scope.put("accumulator", accumulator);
            accumulator = evaluate(rules, 1, scope);
        }
        return accumulator;
    }
}
