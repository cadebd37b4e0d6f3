package dev.attune.client.config;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A handle that always reads the current value of one key. Reads take no lock, and the value is converted once per
 * update. The handle can be kept indefinitely. Thread-safe.
 */
public final class Property<T> {
    private final Config config;
    private final String key;
    private final String expected;
    private final Function<String, T> parser;
    private volatile @Nullable Parsed<T> parsed;

    /** A value as parsed from one snapshot. */
    private record Parsed<T>(
            ConfigSnapshot snapshot, @Nullable T value) {}

    Property(Config config, String key, ValueType<T> type) {
        this.config = config;
        this.key = key;
        this.expected = type.expected();
        this.parser = type.parser();
    }

    /**
     * Returns the value, or empty if the key is missing.
     *
     * @throws AttuneException with {@code INVALID_ARGUMENT} if the value cannot be converted
     */
    public Optional<T> find() {
        return Optional.ofNullable(read());
    }

    /** Returns the value, or {@code otherwise} if the key is missing. Throws like {@link #find}. */
    public T or(T otherwise) {
        T value = read();
        return value == null ? otherwise : value;
    }

    /**
     * Returns the value.
     *
     * @throws AttuneException with {@code NOT_FOUND} if the key is missing, or {@code INVALID_ARGUMENT} if the value
     *     cannot be converted
     */
    public T get() {
        T value = read();
        if (value == null) throw new AttuneException(ErrorCode.NOT_FOUND, key + ": has no value");
        return value;
    }

    /** Returns the key. */
    public String key() {
        return key;
    }

    private @Nullable T read() {
        ConfigSnapshot now = config.current();
        Parsed<T> last = parsed;
        if (last != null && last.snapshot.equals(now)) return last.value;
        String text = config.text(now, key);
        T value = text == null ? null : ConfigValues.parse(key, text, expected, parser);
        parsed = new Parsed<>(now, value);
        return value;
    }
}
