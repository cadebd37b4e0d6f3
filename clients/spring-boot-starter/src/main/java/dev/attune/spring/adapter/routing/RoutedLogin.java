package dev.attune.spring.adapter.routing;

import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.support.DatabaseCheck;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The keys of the URL, user and password of a routed pool. The pool uses new values only after a restart. */
record RoutedLogin(Object pool, PoolLibrary library, List<ConfigurationPropertyName> keys) {
    static final String NOT_TESTED = "the pool keeps its login until a restart, and the new one was not tested";

    // Connecting to an embedded database would create it.
    private static final Pattern SERVER_URL = Pattern.compile("jdbc:(?!tc:|wrap-jdbc:|\\w+:file:)[\\w:-]+:(//|@)");

    /** Returns nothing unless the pool has the values of the keys as they are. Its library may decrypt them, for example. */
    static Optional<RoutedLogin> find(Object pool, PoolLibrary library, ConfigurationPropertyName url, Binder binder) {
        ConfigurationPropertyName prefix = url.getParent();
        var login = new RoutedLogin(pool, library, List.of(url, prefix.append("username"), prefix.append("password")));
        return Optional.of(login).filter(each -> each.bind(binder).equals(each.readCurrent()));
    }

    static Optional<String> bindText(Binder binder, ConfigurationPropertyName key) {
        return binder.bind(key, Bindable.of(String.class)).map(Optional::of).orElseGet(Optional::empty);
    }

    private List<String> bind(Binder binder) {
        return keys.stream().map(key -> bindText(binder, key).orElse("")).toList();
    }

    private List<String> readCurrent() {
        return List.of(library.urlGetter, "getUsername", "getPassword").stream()
                .map(getter -> Objects.toString(LibraryCalls.call(pool, getter), ""))
                .toList();
    }

    /** Tests the changed logins. It starts no further test after one timeout's time, because the writer waits. */
    static void testAll(List<RoutedLogin> logins, PropertyChange change) {
        long startNanos = System.nanoTime();
        for (RoutedLogin each : logins)
            if (each.keys.stream().anyMatch(change.changedKeys()::contains)
                    && System.nanoTime() - startNanos < DatabaseCheck.TIMEOUT_SECONDS * 1_000_000_000L)
                each.report(change, each.test(each.bind(change.binder())));
    }

    void report(PropertyChange change, String detail) {
        keys.forEach(key -> change.reportUnknown(key.toString(), detail));
    }

    /** Opens and closes one connection outside the pool, and returns the detail of the status. */
    private String test(List<String> values) {
        String url = values.get(0);
        if ((!url.equals(readCurrent().get(0)) && !SERVER_URL.matcher(url).lookingAt())
                || values.stream().anyMatch(each -> each.startsWith("ENC("))) return NOT_TESTED;
        Properties login = new Properties();
        login.putAll((Map<?, ?>) LibraryCalls.get(pool, library.propertiesGetter));
        if (!values.get(1).isEmpty()) login.setProperty("user", values.get(1));
        if (!values.get(2).isEmpty()) login.setProperty("password", values.get(2));
        try {
            DatabaseCheck.runWithTimeout(
                    () -> DriverManager.getDriver(url).connect(url, login).close());
            return "the new login works, and the pool uses it after a restart";
        } catch (SQLException | RuntimeException e) {
            // The URL can hold a password.
            return "the new login fails, so a restart would break the pool: "
                    + String.valueOf(e.getMessage()).replace(url, "the URL");
        }
    }
}
