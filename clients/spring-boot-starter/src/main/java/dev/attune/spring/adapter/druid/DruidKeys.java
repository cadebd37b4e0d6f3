package dev.attune.spring.adapter.druid;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * Finds the keys of a Druid pool. A key is below the pool's prefix, or below the parent of that prefix: the Druid starter falls back to
 * {@code spring.datasource.url}, and the pools of a routing data source often share {@code spring.datasource.druid.max-active}.
 */
final class DruidKeys {
    private DruidKeys() {}

    /** Returns the key below the parent prefix if the pool has its value from there, and otherwise the pool's own key. */
    static String findKey(Binder binder, String prefix, String property, @Nullable Object current) {
        String own = prefix + "." + property;
        String shared = prefix.substring(0, prefix.lastIndexOf('.') + 1) + property;
        return bind(binder, own).isEmpty() && bind(binder, shared).isPresent() && isConfigured(binder, shared, current)
                ? shared
                : own;
    }

    static boolean isConfigured(Binder binder, String key, @Nullable Object current) {
        return bind(binder, key).orElse("").equals(Objects.toString(current, ""));
    }

    static Optional<String> bind(Binder binder, String key) {
        return binder.bind(key, String.class).map(Optional::of).orElseGet(Optional::empty);
    }
}
