package dev.attune.spring.adapter.druid;

import static dev.attune.spring.adapter.druid.DruidKeys.bind;
import static dev.attune.spring.adapter.druid.DruidKeys.findKey;
import static dev.attune.spring.adapter.druid.DruidKeys.isConfigured;

import com.alibaba.druid.pool.DruidDataSource;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.DatabaseCheck;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Changes the password of one Druid pool, and tests a new URL or user. */
final class DruidLogin {
    // Connecting to an embedded database would create it.
    private static final Pattern SERVER_URL = Pattern.compile("jdbc:(?!tc:|wrap-jdbc:|\\w+:file:)[\\w:-]+:(//|@)");

    private final DruidDataSource pool;
    private final String prefix;
    private final String urlKey;
    private final String usernameKey;
    private final String passwordKey;
    private final boolean warnsInDryRuns;

    private DruidLogin(DruidDataSource pool, String prefix, Binder binder, boolean warnsInDryRuns) {
        this.pool = pool;
        this.prefix = prefix;
        this.warnsInDryRuns = warnsInDryRuns;
        urlKey = findKey(binder, prefix, "url", pool.getUrl());
        usernameKey = findKey(binder, prefix, "username", pool.getUsername());
        passwordKey = findKey(binder, prefix, "password", pool.getPassword());
    }

    /**
     * Returns nothing if the application sets the login in code, or Druid decrypts the password.
     *
     * @param prefix empty for a pool that is not bound to properties, as when Spring Boot builds it from {@code spring.datasource.type}
     */
    static Optional<DruidLogin> find(DruidDataSource pool, Optional<String> prefix, Binder binder) {
        // Strict pipelines rely on passing a new login of an unbound pool, so its dry run gets only a note.
        return Optional.of(new DruidLogin(pool, prefix.orElse("spring.datasource"), binder, prefix.isPresent()))
                .filter(login -> login.isBound(binder));
    }

    private boolean isBound(Binder binder) {
        return pool.getUrl() != null
                && hasSameUrlAndUser(binder)
                && isConfigured(binder, passwordKey, pool.getPassword())
                && pool.getPasswordCallback() == null
                && pool.getFilterClassNames().stream().noneMatch(filter -> filter.endsWith(".ConfigFilter"));
    }

    private Stream<String> keys() {
        return Stream.of(urlKey, usernameKey, passwordKey);
    }

    boolean handles(ConfigurationPropertyName key) {
        return keys().map(ConfigurationPropertyName::of).anyMatch(key::equals);
    }

    void validate(PropertyChange change) {
        if (!change.isDryRun() && keys().anyMatch(change::hasChanged)) tryLogin(change.binder());
    }

    void forecast(PropertyChange change) {
        if (warnsInDryRuns) keys().forEach(key -> change.reportUnchecked(key, DatabaseCheck.SKIPPED));
        else if (change.isDryRun()) keys().forEach(key -> change.addNote(key, DatabaseCheck.SKIPPED));
        if (keys().anyMatch(change::hasChanged) && !hasSameUrlAndUser(change.binder()))
            keys().forEach(key -> change.requireRestart(key, "a running pool keeps its URL and user"));
    }

    private boolean hasSameUrlAndUser(Binder binder) {
        return isConfigured(binder, urlKey, pool.getUrl()) && isConfigured(binder, usernameKey, pool.getUsername());
    }

    void apply(PropertyChange change, UndoLog undo) {
        Binder binder = change.binder();
        if (keys().noneMatch(change::hasChanged) || !hasSameUrlAndUser(binder)) return;
        if (isConfigured(binder, passwordKey, pool.getPassword())) return;
        // A rollback is not validated, and must not replace a working password with a revoked one.
        tryLogin(binder);
        String old = pool.getPassword();
        undo.add(() -> pool.setPassword(old));
        pool.setPassword(bind(binder, passwordKey).orElse(""));
    }

    /** Opens and closes one connection outside the pool. */
    private void tryLogin(Binder binder) {
        String url = bind(binder, urlKey).orElse("");
        if (!url.equals(pool.getUrl()) && !SERVER_URL.matcher(url).lookingAt()) return;
        Properties login = new Properties();
        login.putAll(pool.getConnectProperties());
        bind(binder, usernameKey).ifPresent(user -> login.setProperty("user", user));
        bind(binder, passwordKey).ifPresent(password -> login.setProperty("password", password));
        try {
            Driver known = pool.getDriver();
            Driver driver = known != null && known.acceptsURL(url) ? known : DriverManager.getDriver(url);
            DatabaseCheck.runWithTimeout(() -> driver.connect(url, login).close());
        } catch (SQLException e) {
            throw new IllegalArgumentException(prefix + ": cannot log in as "
                    + login.getProperty("user", "the default user") + " with the new settings: " + e.getMessage());
        }
    }
}
