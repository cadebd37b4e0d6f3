package dev.attune.facades.openfeature;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.attune.config.flags.RuleOperators;
import dev.attune.http.memory.HeapSizes;
import java.util.HashMap;
import java.util.Map;

/**
 * Replaces each {@code $ref} in the rules of one file with its shared rule, and rejects unknown operators. A shared rule is linked
 * once, so its uses share memory. Not thread-safe.
 */
final class RuleLinker {
    private static final int DEPTH_MAX = 200;

    private final JsonNode evaluators;
    private final Map<String, Linked> shared = new HashMap<>();
    private final Map<String, FailedLink> failed = new HashMap<>();
    private long copiedBytes;

    /** A shared rule that cannot be used at this depth or below it. */
    private record FailedLink(int depth, RuleException cause) {}

    /**
     * A rule without references.
     *
     * @param size the number of values in it, with shared rules counted at each use
     * @param replaced whether it differs from the rule in the file. Only rules that contain a reference are copied.
     */
    private record Linked(JsonNode rule, int height, long size, boolean replaced) {}

    /** @param evaluators the file's {@code $evaluators} */
    RuleLinker(JsonNode evaluators) {
        this.evaluators = evaluators;
    }

    /** Returns the estimated memory of the rules that were copied so far. */
    long copiedBytes() {
        return copiedBytes;
    }

    /** @throws RuleException if the rule is invalid */
    JsonNode link(JsonNode rule) {
        return link(rule, 0).rule;
    }

    private Linked link(JsonNode node, int depth) {
        if (depth > DEPTH_MAX) throw tooDeep();
        if (!node.isContainerNode() || node.isEmpty()) return new Linked(node, 0, 1, false);
        if (node.isArray()) return linkArray(node, depth);
        if (node.size() > 1) throw new RuleException("an object has several operators");
        String operator = node.fieldNames().next();
        if (operator.equals(RuleOperators.REFERENCE))
            return resolve(node.get(operator).asText(), depth);
        if (!RuleOperators.isKnown(operator)) throw new RuleException("the operator " + operator + " is unknown");
        Linked operands = link(node.get(operator), depth + 1);
        if (!operands.replaced) return new Linked(node, operands.height + 1, operands.size, false);
        copiedBytes += HeapSizes.estimate(JsonToken.START_OBJECT) + HeapSizes.estimate(JsonToken.FIELD_NAME);
        return new Linked(
                JsonNodeFactory.instance.objectNode().set(operator, operands.rule),
                operands.height + 1,
                operands.size,
                true);
    }

    private Linked linkArray(JsonNode array, int depth) {
        ArrayNode rules = JsonNodeFactory.instance.arrayNode(array.size());
        int height = 0;
        long size = 1;
        boolean replaced = false;
        for (JsonNode element : array) {
            Linked linked = link(element, depth + 1);
            rules.add(linked.rule);
            height = Math.max(height, linked.height);
            size += linked.size;
            replaced |= linked.replaced;
        }
        if (size > RuleEvaluator.STEPS_MAX)
            throw new RuleException("it has more than " + RuleEvaluator.STEPS_MAX + " values");
        if (replaced) copiedBytes += HeapSizes.estimate(JsonToken.START_ARRAY) + (long) Integer.BYTES * rules.size();
        return new Linked(replaced ? rules : array, height + 1, size, replaced);
    }

    private Linked resolve(String name, int depth) {
        if (!evaluators.has(name)) throw new RuleException("$evaluators has no rule " + name);
        Linked linked = shared.get(name);
        if (linked == null) {
            linked = linkShared(name, depth);
            shared.put(name, linked);
        }
        if (depth + linked.height > DEPTH_MAX) throw tooDeep();
        return new Linked(linked.rule, linked.height, linked.size, true);
    }

    private Linked linkShared(String name, int depth) {
        FailedLink earlier = failed.get(name);
        if (earlier != null && depth >= earlier.depth) throw earlier.cause;
        // A reference to the rule from inside it finds this entry.
        failed.put(name, new FailedLink(0, tooDeep()));
        try {
            return link(evaluators.get(name), depth + 1);
        } catch (RuleException e) {
            failed.put(name, new FailedLink(depth, e));
            throw e;
        }
    }

    private static RuleException tooDeep() {
        return new RuleException("it refers to itself, or is nested more than " + DEPTH_MAX + " levels deep");
    }
}
