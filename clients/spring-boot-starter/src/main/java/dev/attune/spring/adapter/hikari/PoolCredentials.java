package dev.attune.spring.adapter.hikari;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import com.zaxxer.hikari.util.DriverDataSource;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.DatabaseCheck;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Changes the user and password of one pool, and checks a new URL. */
final class PoolCredentials {
    private static final Pattern SERVER_URL = Pattern.compile("jdbc:(?!tc:|\\w+:file:)[\\w:-]+:(//|@)");

    private final HikariDataSource pool;
    private final HikariConfig defaults;
    // Spring Boot supplies the user of an embedded database if no key sets it.
    private final @Nullable String implicitUsername;
    // The pool's own prefix first, because it takes precedence.
    private final List<String> prefixes = new ArrayList<>();

    PoolCredentials(HikariDataSource pool, String prefix, HikariConfig defaults, Binder binder) {
        this.pool = pool;
        this.defaults = defaults;
        prefixes.add(prefix);
        // spring.datasource.hikari has its credentials from spring.datasource, unless they come from elsewhere.
        String parent = ConfigurationPropertyName.of(prefix).getParent().toString();
        String url = parent.isEmpty() ? null : bindText(binder, parent + ".url");
        String password = url == null ? null : bindText(binder, parent + ".password");
        if (url != null
                && url.equals(defaults.getJdbcUrl())
                && (password == null || password.equals(Objects.toString(defaults.getPassword(), ""))))
            prefixes.add(parent);
        implicitUsername = bind(binder, "username", null) == null ? defaults.getUsername() : null;
    }

    private static @Nullable String bindText(Binder binder, String key) {
        return binder.bind(key, String.class)
                .map(Optional::of)
                .orElseGet(Optional::empty)
                .orElse(null);
    }

    private Stream<String> keys() {
        return prefixes.stream().flatMap(prefix -> Stream.of(prefix + ".username", prefix + ".password"));
    }

    private Stream<String> urlKeys() {
        return Stream.concat(
                Stream.of(prefixes.get(0) + ".jdbc-url"),
                prefixes.stream().skip(1).map(parent -> parent + ".url"));
    }

    boolean handles(ConfigurationPropertyName key) {
        return Stream.concat(keys(), urlKeys())
                .map(ConfigurationPropertyName::of)
                .anyMatch(key::equals);
    }

    void validate(PropertyChange change) {
        if (Stream.concat(keys(), urlKeys()).noneMatch(change::hasChanged)) return;
        Binder binder = change.binder();
        DataSource database = hasSameDatabase(binder) ? findDatabase() : findNextDatabase(change);
        if (!change.isDryRun()) tryLogin(database, binder);
    }

    void forecast(PropertyChange change) {
        Stream.concat(keys(), urlKeys()).forEach(key -> change.reportUnchecked(key, DatabaseCheck.SKIPPED));
        if (hasSameDatabase(change.binder())) return;
        urlKeys().forEach(key -> change.requireRestart(key, "a running pool keeps its URL"));
        keys().forEach(key -> change.requireRestart(key, "the URL has changed too"));
    }

    /** Returns whether the pool got other credentials. */
    boolean apply(PropertyChange change, UndoLog undo) {
        Binder binder = change.binder();
        if (!hasSameDatabase(binder) || keys().noneMatch(change::hasChanged)) return false;
        // A rollback is not validated, and must not replace working credentials with revoked ones.
        tryLogin(findDatabase(), binder);
        String oldUsername = pool.getUsername();
        String oldPassword = pool.getPassword();
        undo.add(() -> write(oldUsername, oldPassword));
        write(bindUsername(binder), bindPassword(binder));
        return true;
    }

    private void write(@Nullable String username, @Nullable String password) {
        pool.setUsername(username);
        pool.setPassword(password);
    }

    private boolean hasSameDatabase(Binder binder) {
        return Objects.equals(bindUrl(binder), pool.getJdbcUrl());
    }

    private @Nullable String bindUrl(Binder binder) {
        String url = bindText(binder, prefixes.get(0) + ".jdbc-url");
        if (url == null && prefixes.size() > 1) url = bindText(binder, prefixes.get(1) + ".url");
        return url == null && prefixes.size() == 1 ? defaults.getJdbcUrl() : url;
    }

    private @Nullable String bindUsername(Binder binder) {
        String username = bind(binder, "username", defaults.getUsername());
        return username == null && hasSameDatabase(binder) ? implicitUsername : username;
    }

    private @Nullable String bindPassword(Binder binder) {
        return bind(binder, "password", defaults.getPassword());
    }

    private @Nullable String bind(Binder binder, String property, @Nullable String fromCode) {
        return prefixes.stream()
                .map(prefix -> bindText(binder, prefix + "." + property))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(prefixes.size() == 1 ? fromCode : null);
    }

    /** A check on an open connection. */
    @FunctionalInterface
    interface ConnectionCheck {
        void run(Connection connection) throws SQLException;
    }

    /** Runs a check on a connection outside the pool, unless the pool has not started or the next start uses another database. */
    void checkOnSameDatabase(Binder binder, ConnectionCheck check) throws SQLException {
        DataSource database = pool.isRunning() && hasSameDatabase(binder) ? findDatabase() : null;
        if (database == null) return;
        String username = bindUsername(binder);
        String password = bindPassword(binder);
        DatabaseCheck.runWithTimeout(() -> {
            try (Connection connection = database.getConnection(username, password)) {
                check.run(connection);
            }
        });
    }

    /** Opens and closes one connection outside the pool. */
    private void tryLogin(@Nullable DataSource database, Binder binder) {
        String username = bindUsername(binder);

        String password = bindPassword(binder);
        if (database == null) return;
        try {
            DatabaseCheck.runWithTimeout(
                    () -> database.getConnection(username, password).close());
        } catch (SQLException e) {
            throw new IllegalArgumentException(prefixes.get(prefixes.size() - 1) + ": cannot log in as "
                    + Objects.toString(username, "the default user") + " with the new settings: " + e.getMessage());
        }
    }

    /** Returns the database of the next start. Returns null for an embedded one, because connecting would create it. */
    private @Nullable DataSource findNextDatabase(PropertyChange change) {
        String url = bindUrl(change.binder());
        String prefix = prefixes.get(prefixes.size() - 1);
        if (url == null
                && SERVER_URL.matcher(String.valueOf(pool.getJdbcUrl())).lookingAt()
                && !change.hasChanged("spring.autoconfigure.exclude"))
            throw new IllegalArgumentException(prefix + ": the release removes the URL of a pool that is in use");
        if (url == null || !SERVER_URL.matcher(url).lookingAt()) return null;
        try {
            return new DriverDataSource(url, null, pool.getDataSourceProperties(), null, null);
        } catch (RuntimeException noDriver) {
            // The exception quotes the URL, which can hold a password.
            throw new IllegalArgumentException(prefix + ": no suitable driver for the new URL is on the class path");
        }
    }

    /** Returns null for a pool that has not started and has no URL. */
    private @Nullable DataSource findDatabase() {
        if (pool.getHikariPoolMXBean() instanceof HikariPool running) return running.getUnwrappedDataSource();
        if (pool.getJdbcUrl() == null) return null;
        return new DriverDataSource(
                pool.getJdbcUrl(), pool.getDriverClassName(), pool.getDataSourceProperties(), null, null);
    }
}
