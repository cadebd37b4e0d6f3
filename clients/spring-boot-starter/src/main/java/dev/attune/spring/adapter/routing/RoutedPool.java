package dev.attune.spring.adapter.routing;

import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.hikari.ConnectionEvictor;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * One pool inside a routing data source.
 *
 * @param lowerKeys the keys of its minimum size, of which the first one that is set counts
 * @param upperKeys the same for its maximum size
 */
record RoutedPool(
        Object pool,
        PoolLibrary library,
        List<ConfigurationPropertyName> lowerKeys,
        List<ConfigurationPropertyName> upperKeys,
        Optional<RoutedLogin> login) {
    private record Sizes(int lower, int upper) {}

    private Stream<ConfigurationPropertyName> sizeKeys() {
        return Stream.concat(lowerKeys.stream(), upperKeys.stream());
    }

    boolean handles(ConfigurationPropertyName key) {
        return sizeKeys().anyMatch(key::equals)
                || login.filter(each -> each.keys().contains(key)).isPresent();
    }

    private boolean isResized(PropertyChange change) {
        return sizeKeys().anyMatch(change.changedKeys()::contains);
    }

    void forecast(PropertyChange change) {
        login.ifPresent(each -> each.report(change, RoutedLogin.NOT_TESTED));
        if (!isResized(change)) return;
        Optional<Sizes> sizes = bindSizes(change.binder());
        if (sizes.isEmpty()) reportSizes(change, "the pool keeps its size, because the new one is missing or invalid");
        else if (sizes.get().upper < findInitialSize(change.binder()))
            reportSizes(change, "max-active is below initial-size, so a restart would break the pool");
    }

    private void reportSizes(PropertyChange change, String detail) {
        sizeKeys().forEach(key -> change.reportUnknown(key.toString(), detail));
    }

    /** Returns the number of connections that a Druid pool opens at the next start; 0 for other pools, or if it is no number. */
    private int findInitialSize(Binder binder) {
        if (library != PoolLibrary.DRUID) return 0;
        return upperKeys.stream()
                .flatMap(key -> RoutedLogin.bindText(binder, key.getParent().append("initial-size")).stream())
                .findFirst()
                .map(text -> text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0)
                .orElseGet(() -> upperKeys.size() > 1 ? 0 : count("getInitialSize"));
    }

    void resize(PropertyChange change, UndoLog undo) {
        if (!isResized(change)) return;
        bindSizes(change.binder()).ifPresent(sizes -> {
            Sizes old = new Sizes(read(library.lower), read(library.upper));
            undo.add(() -> write(old));
            write(sizes);
        });
    }

    private Optional<Sizes> bindSizes(Binder binder) {
        try {
            int upper = bind(binder, upperKeys, library.upper);
            int lower = bind(binder, lowerKeys, library.lower);
            // HikariCP reduces its minimum to the maximum, whereas Druid refuses to start.
            if (library == PoolLibrary.HIKARI) lower = Math.min(lower, upper);
            return lower < 0 || upper < Math.max(1, lower) ? Optional.empty() : Optional.of(new Sizes(lower, upper));
        } catch (BindException invalid) {
            return Optional.empty();
        }
    }

    /** Returns -1 if the key is removed, and the default is in the application's own code. */
    private int bind(Binder binder, List<ConfigurationPropertyName> keys, PoolLibrary.Size size) {
        for (ConfigurationPropertyName key : keys) {
            var value = binder.bind(key, Bindable.of(Integer.class));
            if (value.isBound()) return value.get();
        }
        if (keys.size() > 1) return size.defaultValue();
        return keys.isEmpty() ? read(size) : -1;
    }

    /** A HikariCP pool that has not started has -1 for a size that is not set. */
    private int read(PoolLibrary.Size size) {
        int value = (Integer) LibraryCalls.get(pool, "get" + size.accessor());
        return value < 0 ? size.defaultValue() : value;
    }

    /** The minimum must not exceed the maximum between the writes either. */
    private void write(Sizes sizes) {
        if (sizes.upper > read(library.upper)) LibraryCalls.call(pool, "set" + library.upper.accessor(), sizes.upper);
        LibraryCalls.call(pool, "set" + library.lower.accessor(), Math.min(sizes.lower, sizes.upper));
        LibraryCalls.call(pool, "set" + library.upper.accessor(), sizes.upper);
        if (library == PoolLibrary.HIKARI) ConnectionEvictor.evictAboveMaximum(pool);
        // Druid lends its idle connections regardless of the maximum.
        else if (count("getActiveCount") + count("getPoolingCount") > sizes.upper) LibraryCalls.call(pool, "shrink");
    }

    private int count(String getter) {
        return (Integer) LibraryCalls.get(pool, getter);
    }

    Map<String, String> currentValues() {
        return upperKeys.isEmpty()
                ? Map.of()
                : Map.of(upperKeys.get(0).toString(), Integer.toString(read(library.upper)));
    }
}
