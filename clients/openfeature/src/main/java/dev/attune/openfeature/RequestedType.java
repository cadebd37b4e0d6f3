package dev.attune.openfeature;

import dev.openfeature.sdk.Value;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The type as which an application evaluates a flag.
 *
 * @param words its name in a message
 * @param convert returns null for a value of another type
 */
record RequestedType<T>(String words, Function<Object, @Nullable T> convert) {
    static final RequestedType<Boolean> BOOLEAN =
            new RequestedType<>("a boolean", value -> value instanceof Boolean truth ? truth : null);
    static final RequestedType<String> STRING =
            new RequestedType<>("a string", value -> value instanceof String text ? text : null);
    static final RequestedType<Integer> INTEGER = new RequestedType<>(
            "an int", value -> value instanceof Number n && n.intValue() == n.doubleValue() ? n.intValue() : null);
    static final RequestedType<Long> LONG = new RequestedType<>("a long", RequestedType::toLong);
    static final RequestedType<Double> DOUBLE =
            new RequestedType<>("a number", value -> value instanceof Number number ? number.doubleValue() : null);
    static final RequestedType<Value> OBJECT = new RequestedType<>("an object", Value::objectToValue);

    private static @Nullable Long toLong(Object value) {
        if (value instanceof Double number && (number % 1 != 0 || Math.abs(number) >= 0x1p63)) return null;
        return value instanceof Number number ? number.longValue() : null;
    }

    boolean accepts(@Nullable Object value) {
        return value != null && convert.apply(value) != null;
    }
}
