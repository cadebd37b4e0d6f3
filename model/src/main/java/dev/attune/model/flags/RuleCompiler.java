package dev.attune.model.flags;

import dev.attune.model.flags.RuleNode.Attribute;
import dev.attune.model.flags.RuleNode.Constant;
import dev.attune.model.flags.RuleNode.Fractional;
import dev.attune.model.flags.RuleNode.Operation;
import dev.attune.model.flags.RuleNode.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the rules of one file: resolves each {@code $ref}, rejects unknown operators, and prepares paths and buckets. A shared
 * rule is compiled once, so its uses share memory. Not thread-safe.
 */
final class RuleCompiler {
    private static final int DEPTH_MAX = 200;
    private static final int NODE_BYTES = 64;
    private static final int OPERAND_BYTES = 32;
    // A path with more steps is split at each use, which needs no lasting memory.
    private static final int PATH_LENGTH_MAX = 256;
    private static final RuleNode NO_FALLBACK = new Constant(null, 1);

    private final Map<String, ?> evaluators;
    private final Bucketing bucketing;
    private final Map<String, Compiled> shared = new LinkedHashMap<>();
    private final Map<String, FailedLink> failed = new LinkedHashMap<>();
    private final Map<String, Integer> digests = new LinkedHashMap<>();
    private long bytes;

    /** A shared rule that cannot be used at this depth or below it. */
    private record FailedLink(int depth, RuleException cause) {}

    /** A compiled rule. Its size is the number of values in it, with shared rules counted at each use. */
    private record Compiled(RuleNode node, int height, long size) {}

    RuleCompiler(Map<String, ?> evaluators, Bucketing bucketing) {
        this.evaluators = evaluators;
        this.bucketing = bucketing;
    }

    /** Returns the estimated memory of the rules that were compiled so far. */
    long bytes() {
        return bytes;
    }

    /** Throws a {@link RuleException} if the rule is invalid. */
    RuleNode compile(Object rule) {
        return compile(rule, 0).node;
    }

    /** Returns a hash of a valid rule and the shared rules in it. Reads a shared rule once, however many rules use it. */
    int digest(@Nullable Object rule) {
        Map<String, ?> operation = CompiledFlags.asObject(rule);
        if (operation.containsKey(RuleOperators.REFERENCE)) {
            String name = RuleValues.toText(operation.get(RuleOperators.REFERENCE));
            Integer known = digests.get(name);
            int digest = known == null ? digest(evaluators.get(name)) : known;
            digests.put(name, digest);
            return digest;
        }
        if (!RuleValues.isContainer(rule)) return Bucketing.hash((rule instanceof String ? "'" : "") + rule);
        StringBuilder parts = new StringBuilder(
                rule instanceof List<?> ? "" : operation.keySet().toString());
        for (Object child : RuleValues.children(rule)) parts.append(',').append(digest(child));
        return Bucketing.hash(parts.toString());
    }

    private Compiled compile(@Nullable Object rule, int depth) {
        if (depth > DEPTH_MAX) throw tooDeep();
        if (rule instanceof List<?> array) return compileArray(array, depth, false);
        if (!(rule instanceof Map<?, ?> object) || object.isEmpty())
            return new Compiled(new Constant(rule, RuleEvaluator.countSteps(rule)), 0, 1);
        if (object.size() > 1) throw new RuleException("an object has several operators");
        String operator = String.valueOf(object.keySet().iterator().next());
        Object written = object.get(operator);
        if (operator.equals(RuleOperators.REFERENCE)) return resolve(RuleValues.toText(written), depth);
        if (!RuleOperators.isKnown(operator)) throw new RuleException("the operator " + operator + " is unknown");
        Compiled operands =
                written instanceof List<?> array ? compileArray(array, depth + 1, true) : compile(written, depth + 1);
        bytes += NODE_BYTES;
        return new Compiled(apply(operator.intern(), operands.node), operands.height + 1, operands.size);
    }

    private Compiled compileArray(List<?> array, int depth, boolean isOperands) {
        List<RuleNode> elements = new ArrayList<>(array.size());
        int height = 0;
        long size = 1;
        long steps = RuleEvaluator.ARRAY_STEPS;
        boolean isConstant = !isOperands;
        for (Object element : array) {
            Compiled compiled = compile(element, depth + 1);
            elements.add(compiled.node);
            height = Math.max(height, compiled.height);
            size += compiled.size;
            boolean isReference = element instanceof Map<?, ?> object && !object.isEmpty();
            if (compiled.node instanceof Constant constant && !isReference) steps += constant.steps();
            else isConstant = false;
        }
        if (size > RuleEvaluator.STEPS_MAX)
            throw new RuleException("it has more than " + RuleEvaluator.STEPS_MAX + " values");
        if (isConstant) return new Compiled(new Constant(array, steps), height + 1, size);
        bytes += NODE_BYTES + (long) OPERAND_BYTES * elements.size();
        return new Compiled(new Sequence(List.copyOf(elements)), height + 1, size);
    }

    private RuleNode apply(String operator, RuleNode written) {
        List<RuleNode> operands = written instanceof Sequence array ? array.elements() : List.of(written);
        RuleNode prepared = switch (operator) {
            case "var" -> prepareAttribute(operands);
            case "fractional" -> prepareFractional(operands);
            default -> null;
        };
        if (prepared != null) return prepared;
        Buckets split = operator.equals("if") || operator.equals("?:") ? findLastSplit(operands) : null;
        return new Operation(operator, operands, !(written instanceof Sequence), split);
    }

    private @Nullable RuleNode prepareAttribute(List<RuleNode> operands) {
        if (operands.isEmpty()
                || operands.size() > 2
                || !(operands.get(0) instanceof Constant constant && constant.value() instanceof String text)
                || text.length() > PATH_LENGTH_MAX) return null;
        List<String> path = RuleFunctions.splitPath(text);
        bytes += (long) NODE_BYTES * path.size() + text.length();
        return new Attribute(path, operands.size() == 2 ? operands.get(1) : NO_FALLBACK);
    }

    private @Nullable RuleNode prepareFractional(List<RuleNode> operands) {
        if (operands.isEmpty()) return null;
        boolean hasKey = !(operands.get(0) instanceof Constant first && first.value() instanceof List<?>);
        List<@Nullable Object> arguments = new ArrayList<>();
        for (RuleNode operand : operands.subList(hasKey ? 1 : 0, operands.size())) {
            if (!(operand instanceof Constant constant)) return null;
            arguments.add(constant.value());
        }
        Buckets buckets = Buckets.parse(arguments, bucketing);
        // An array in the place of the key is a bucket that is known only later.
        if (buckets == null || operands.get(0) instanceof Sequence) return null;
        return new Fractional(hasKey ? operands.get(0) : null, buckets, buckets.isSplit() ? buckets : null);
    }

    private static @Nullable Buckets findLastSplit(List<RuleNode> operands) {
        for (int i = operands.size() - 1; i >= 0; i--) {
            Buckets split = operands.get(i).split();
            if (split != null && (i % 2 == 1 || i == operands.size() - 1)) return split;
        }
        return null;
    }

    private Compiled resolve(String name, int depth) {
        if (!evaluators.containsKey(name)) throw new RuleException("$evaluators has no rule " + name);
        Compiled compiled = shared.get(name);
        if (compiled == null) {
            compiled = compileShared(name, depth);
            shared.put(name, compiled);
        }
        if (depth + compiled.height > DEPTH_MAX) throw tooDeep();
        return compiled;
    }

    private Compiled compileShared(String name, int depth) {
        FailedLink earlier = failed.get(name);
        if (earlier != null && depth >= earlier.depth) throw earlier.cause;
        // A reference to the rule from inside it finds this entry.
        failed.put(name, new FailedLink(0, tooDeep()));
        try {
            Compiled compiled = compile(evaluators.get(name), depth + 1);
            return new Compiled(compiled.node, compiled.height + 1, compiled.size);
        } catch (RuleException e) {
            failed.put(name, new FailedLink(depth, e));
            throw e;
        }
    }

    private static RuleException tooDeep() {
        return new RuleException("it refers to itself, or is nested more than " + DEPTH_MAX + " levels deep");
    }
}
