package dev.attune.model.flags;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The results of a {@code fractional} operator, with their weights. Immutable. */
final class Buckets {
    private final Bucketing bucketing;
    private final List<@Nullable Object> results;
    private final long[] weights;
    private final long total;

    private Buckets(Bucketing bucketing, List<@Nullable Object> results, long[] weights, long total) {
        this.bucketing = bucketing;
        this.results = results;
        this.weights = weights;
        this.total = total;
    }

    /** Returns null unless each argument is a result with an optional weight, and the sum of the weights is valid. */
    static @Nullable Buckets parse(List<?> arguments, Bucketing bucketing) {
        List<@Nullable Object> results = new ArrayList<>(arguments.size());
        long[] weights = new long[arguments.size()];
        long total = 0;
        for (Object argument : arguments) {
            if (!(argument instanceof List<?> bucket) || bucket.isEmpty() || bucket.size() > 2) return null;
            Object written = bucket.size() == 2 ? bucket.get(1) : Integer.valueOf(1);
            if (RuleValues.isContainer(bucket.get(0)) || !(written instanceof Number number)) return null;
            if (bucketing != Bucketing.LEGACY && number.doubleValue() % 1 != 0) return null;
            long weight = (long) Math.max(0, Math.min(number.doubleValue(), Integer.MAX_VALUE + 1.0));
            weights[results.size()] = weight;
            results.add(bucket.get(0));
            total += weight;
        }
        return total == 0 || total > Integer.MAX_VALUE ? null : new Buckets(bucketing, results, weights, total);
    }

    /** Returns the result for the hash of a user. Null selects the default variant. */
    @Nullable Object select(int hash) {
        int index = bucketing.select(hash, weights, total);
        return index < 0 ? null : results.get(index);
    }

    /** Returns whether users can get different results. */
    boolean isSplit() {
        return IntStream.range(0, weights.length)
                        .filter(index -> weights[index] > 0)
                        .mapToObj(results::get)
                        .distinct()
                        .count()
                > 1;
    }

    boolean hasSameShares(Buckets other) {
        return Arrays.equals(weights, other.weights) && results.equals(other.results);
    }
}
