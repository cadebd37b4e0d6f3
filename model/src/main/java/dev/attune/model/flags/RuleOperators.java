package dev.attune.model.flags;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The operators of targeting rules, with the number of arguments that flagd's schema allows for each. */
public final class RuleOperators {
    /** The key of an object that stands for a shared rule in {@code $evaluators}. */
    public static final String REFERENCE = "$ref";

    private static final Map<String, Arity> ARITIES = createArities();

    private record Arity(int min, int max) {}

    private RuleOperators() {}

    private static Map<String, Arity> createArities() {
        Map<String, Arity> all = new TreeMap<>();
        add(all, 1, 1, "!", "!!");
        add(all, 2, 2, "==", "===", "!=", "!==", ">", ">=", "%", "/", "in", "missing_some");
        add(all, 2, 2, "map", "filter", "all", "none", "some");
        add(all, 2, 3, "<", "<=", "substr");
        add(all, 3, 3, "reduce", "?:");
        add(all, 1, Integer.MAX_VALUE, "if", "or", "and", "+", "-", "max", "min", "merge", "cat");
        add(all, 2, Integer.MAX_VALUE, "*");
        // flagd defines the result of its own operators for any arguments: invalid ones select the default variant.
        add(all, 0, Integer.MAX_VALUE, "var", "missing", "fractional", "sem_ver", "starts_with", "ends_with");
        return Collections.unmodifiableMap(all);
    }

    private static void add(Map<String, Arity> all, int min, int max, String... operators) {
        for (String operator : operators) all.put(operator, new Arity(min, max));
    }

    public static boolean isKnown(String operator) {
        return ARITIES.containsKey(operator);
    }

    public static Set<String> names() {
        return ARITIES.keySet();
    }

    /** Returns the expected number of arguments, in words, if {@code count} is not allowed. */
    public static Optional<String> checkArity(String operator, int count) {
        Arity arity = ARITIES.get(operator);
        if (arity == null || (count >= arity.min && count <= arity.max)) return Optional.empty();
        if (arity.max == Integer.MAX_VALUE) return Optional.of("at least " + arity.min);
        return Optional.of(arity.min == arity.max ? Integer.toString(arity.min) : arity.min + " or " + arity.max);
    }
}
