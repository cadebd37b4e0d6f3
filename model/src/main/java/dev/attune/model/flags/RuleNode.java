package dev.attune.model.flags;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A part of a compiled targeting rule. Immutable. */
sealed interface RuleNode {
    /** Returns the shares by which the rule's last branch with a split chooses the result; null if it has none. */
    default @Nullable Buckets split() {
        return null;
    }

    /** A value without operators, and the steps that its use counts as. */
    record Constant(@Nullable Object value, long steps) implements RuleNode {}

    /** An array that contains an operator. */
    record Sequence(List<RuleNode> elements) implements RuleNode {}

    /** A {@code var} whose path is known in advance. */
    record Attribute(List<String> path, RuleNode fallback) implements RuleNode {}

    /**
     * A {@code fractional} whose buckets are known in advance.
     *
     * @param key the value to bucket by; null for the flag's key and the targeting key
     */
    record Fractional(
            @Nullable RuleNode key,
            Buckets buckets,
            @Nullable Buckets split) implements RuleNode {}

    /**
     * Any other operator.
     *
     * @param spread whether the only operand was written without brackets, so that an array from it is the list of arguments
     */
    record Operation(
            String operator,
            List<RuleNode> operands,
            boolean spread,
            @Nullable Buckets split) implements RuleNode {}
}
