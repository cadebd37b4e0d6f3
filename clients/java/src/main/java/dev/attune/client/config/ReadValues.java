package dev.attune.client.config;

import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Caches the values that the application has read from one snapshot, so that a repeated read is one map lookup.
 * Thread-safe.
 */
final class ReadValues {
    /** An application may generate any number of keys. Those over the limit are looked up and parsed on each read. */
    private static final int KEYS_MAX = 10_000;

    private final ConfigSnapshot snapshot;
    private final Reporter reporter;
    private final ConcurrentHashMap<String, Value> values = new ConcurrentHashMap<>();

    ReadValues(ConfigSnapshot snapshot, Reporter reporter) {
        this.snapshot = snapshot;
        this.reporter = reporter;
    }

    boolean isOf(ConfigSnapshot other) {
        return snapshot == other;
    }

    @Nullable String text(String key) {
        return value(key).text;
    }

    /** @param parser must return equal, immutable values for equal text */
    // The cached result came from the same parser, so it has the parser's type.
    @SuppressWarnings({"unchecked", "ReferenceEquality"})
    <T> T parsed(String key, T otherwise, String expected, Function<String, T> parser) {
        Value value = value(key);
        if (value.text == null) return otherwise;
        Parsed last = value.last;
        if (last != null && last.parser == parser) return (T) last.result;
        T result = ConfigValues.parse(key, value.text, expected, parser);
        value.last = new Parsed(parser, result);
        return result;
    }

    private Value value(String key) {
        Value known = values.get(key);
        if (known != null) return known;
        reporter.wasRead(key);
        Value found = new Value(snapshot.read(key));
        if (values.size() < KEYS_MAX) values.put(key, found);
        return found;
    }

    private record Parsed(Object parser, Object result) {}

    private static final class Value {
        final @Nullable String text;
        volatile @Nullable Parsed last;

        Value(@Nullable String text) {
            this.text = text;
        }
    }
}
