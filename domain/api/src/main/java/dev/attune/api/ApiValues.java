package dev.attune.api;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts values to their form in the API, where an unset value is null. */
public final class ApiValues {
    private ApiValues() {}

    public static String time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).toString();
    }

    public static @Nullable String timeOrNull(long epochMillis) {
        return epochMillis > 0 ? time(epochMillis) : null;
    }

    public static @Nullable Long positiveOrNull(long number) {
        return number > 0 ? number : null;
    }

    public static @Nullable Integer positiveOrNull(int number) {
        return number > 0 ? number : null;
    }

    public static @Nullable Double finiteOrNull(double number) {
        return Double.isFinite(number) ? number : null;
    }

    public static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }

    public static <T> @Nullable List<T> emptyToNull(Collection<T> items) {
        return items.isEmpty() ? null : List.copyOf(items);
    }

    public static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    public static <T> List<T> orEmpty(@Nullable List<T> items) {
        return items == null ? List.of() : items;
    }
}
