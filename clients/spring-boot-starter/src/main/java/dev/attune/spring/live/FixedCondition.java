package dev.attune.spring.live;

import dev.attune.spring.source.PropertyView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A condition on properties, as ahead-of-time processing has decided it. It needs no reflection, and contains no value of the build.
 * Public only for generated code.
 *
 * @param source the class or {@code @Bean} method that has the condition
 * @param texts a placeholder for each key, or the expression
 * @param havingValue as in {@code @ConditionalOnProperty}, or {@link #EXPRESSION}
 * @param atBuild the result of {@link #evaluate} at build time
 */
public record FixedCondition(
        String source, List<String> texts, String havingValue, boolean matchIfMissing, int atBuild) {
    /** Marks an expression. It could run any code, so its inputs are compared instead of its result. */
    static final String EXPRESSION = "#{}";

    public FixedCondition {
        texts = List.copyOf(texts);
    }

    static FixedCondition decide(
            String source, List<String> texts, String havingValue, boolean matchIfMissing, PropertyView values) {
        int result =
                new FixedCondition(source, texts, havingValue, matchIfMissing, 0).evaluate(values, new HashSet<>());
        return new FixedCondition(source, texts, havingValue, matchIfMissing, result);
    }

    /** Returns the keys of this condition if their values contradict the build, and otherwise none. */
    Set<String> findContradiction(PropertyView values) {
        Set<String> keys = new HashSet<>();
        return evaluate(values, keys) == atBuild ? Set.of() : keys;
    }

    private int evaluate(PropertyView values, Set<String> keys) {
        boolean matches = true;
        for (String text : texts) {
            String value = values.resolveForComparison(text, keys);
            if (havingValue.equals(EXPRESSION)) return value.hashCode();
            if (value.equals(text)) matches &= matchIfMissing;
            else
                matches &=
                        havingValue.isEmpty() ? !value.equalsIgnoreCase("false") : value.equalsIgnoreCase(havingValue);
        }
        return matches ? 1 : 0;
    }
}
