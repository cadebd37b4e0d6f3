package dev.attune.facades.openfeature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The arithmetic by which the {@code fractional} operator assigns a user to a variant. */
enum Bucketing {
    /** The integer arithmetic of flagd 0.15 and later. */
    CURRENT,
    /** The floating-point percentages of earlier flagd versions. */
    LEGACY;

    /** The name of the facade option. */
    static final String SETTING = "bucketing";

    static Bucketing parse(String value) {
        return switch (value) {
            case "", "current" -> CURRENT;
            case "legacy" -> LEGACY;
            default -> throw new IllegalArgumentException(SETTING + ": " + value + " (expected: current or legacy)");
        };
    }

    /** Evaluates the operator. Returns null, which selects the default variant, without a user or with invalid buckets. */
    JsonNode evaluate(List<JsonNode> arguments, JsonNode context) {
        if (arguments.isEmpty()) return NullNode.instance;
        boolean explicit = arguments.get(0).isTextual();
        JsonNode user = context.path("targetingKey");
        if (!explicit && !RuleValues.isTruthy(user)) return NullNode.instance;
        String key = explicit
                ? arguments.get(0).asText()
                : context.path(FlagSet.PROPERTIES).path(FlagSet.FLAG_KEY).asText() + RuleValues.toText(user);
        List<JsonNode> buckets = arguments.subList(explicit ? 1 : 0, arguments.size());
        if (!buckets.stream().allMatch(this::isBucket)) return NullNode.instance;
        long[] weights = buckets.stream().mapToLong(Bucketing::weight).toArray();
        long total = Arrays.stream(weights).sum();
        if (total == 0 || total > Integer.MAX_VALUE) return NullNode.instance;
        int hash = Hashing.murmur3_32_fixed()
                .hashString(key, StandardCharsets.UTF_8)
                .asInt();
        int index = this == CURRENT ? selectByInteger(hash, weights, total) : selectByPercentage(hash, weights, total);
        return index < 0 ? NullNode.instance : buckets.get(index).get(0);
    }

    private boolean isBucket(JsonNode bucket) {
        if (!bucket.isArray()
                || bucket.isEmpty()
                || bucket.size() > 2
                || bucket.get(0).isContainerNode()) return false;
        JsonNode weight = bucket.path(1);
        return weight.isMissingNode() || (weight.isNumber() && (this == LEGACY || weight.asDouble() % 1 == 0));
    }

    private static long weight(JsonNode bucket) {
        return (long) Math.max(0, Math.min(bucket.path(1).asDouble(1), Integer.MAX_VALUE + 1.0));
    }

    private static int selectByInteger(int hash, long[] weights, long total) {
        long position = (Integer.toUnsignedLong(hash) * total) >>> Integer.SIZE;
        long end = 0;
        for (int i = 0; i < weights.length; i++) {
            end += weights[i];
            if (position < end) return i;
        }
        return -1;
    }

    // Single precision is part of the algorithm: with doubles, users at the edge of a bucket would move.
    private static int selectByPercentage(int hash, long[] weights, long total) {
        float position = Math.abs(hash) * 1.0f / Integer.MAX_VALUE * 100;
        float end = 0;
        for (int i = 0; i < weights.length; i++) {
            end += (float) (weights[i] * 100) / total;
            if (position < end) return i;
        }
        return -1;
    }
}
