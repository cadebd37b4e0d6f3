package dev.attune.spring.adapter.druid;

import com.alibaba.druid.pool.DruidDataSource;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.AdapterMetrics;
import dev.attune.spring.adapter.support.DatabaseCheck;
import dev.attune.spring.adapter.support.NumericSetting;
import dev.attune.spring.adapter.support.SettingGroup;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * One Druid pool and its keys. A key is below the pool's prefix, or below the parent of that prefix: the Druid starter falls back to
 * {@code spring.datasource.url}, and the pools of a routing data source often share {@code spring.datasource.druid.max-active}.
 */
final class DruidPool {
    // Connecting to an embedded database would create it.
    private static final Pattern SERVER_URL = Pattern.compile("jdbc:(?!tc:|wrap-jdbc:|\\w+:file:)[\\w:-]+:(//|@)");

    private final DruidDataSource pool;
    private final String prefix;
    private final SettingGroup settings;
    private final String maxActiveKey;
    private final String initialSizeKey;
    private final String urlKey;
    private final String usernameKey;
    private final String passwordKey;
    // False if the application sets the login in code, or Druid decrypts the password.
    private final boolean loginIsBound;

    DruidPool(DruidDataSource pool, String prefix, Binder binder) {
        this.pool = pool;
        this.prefix = prefix;
        maxActiveKey = findKey(binder, "max-active", pool.getMaxActive());
        initialSizeKey = findKey(binder, "initial-size", pool.getInitialSize());
        urlKey = findKey(binder, "url", pool.getUrl());
        usernameKey = findKey(binder, "username", pool.getUsername());
        passwordKey = findKey(binder, "password", pool.getPassword());
        loginIsBound = pool.getUrl() != null
                && isConfigured(binder, urlKey, pool.getUrl())
                && isConfigured(binder, usernameKey, pool.getUsername())
                && isConfigured(binder, passwordKey, pool.getPassword())
                && pool.getPasswordCallback() == null
                && pool.getFilterClassNames().stream().noneMatch(filter -> filter.endsWith(".ConfigFilter"));
        String maxWaitKey = findKey(binder, "max-wait", pool.getMaxWait());
        String minIdleKey = findKey(binder, "min-idle", pool.getMinIdle());
        settings = SettingGroup.of(List.of(NumericSetting.ofMillis(
                        maxWaitKey, -1, DruidDataSource.DEFAULT_MAX_WAIT, pool::getMaxWait, pool::setMaxWait)))
                .withRange(
                        NumericSetting.ofCount(
                                minIdleKey,
                                0,
                                findDefault(binder, minIdleKey, pool.getMinIdle(), DruidDataSource.DEFAULT_MIN_IDLE),
                                pool::getMinIdle,
                                pool::setMinIdle),
                        NumericSetting.ofCount(
                                maxActiveKey,
                                1,
                                findDefault(
                                        binder,
                                        maxActiveKey,
                                        pool.getMaxActive(),
                                        DruidDataSource.DEFAULT_MAX_ACTIVE_SIZE),
                                pool::getMaxActive,
                                pool::setMaxActive));
    }

    /** Returns the key below the parent prefix if the pool has its value from there, and otherwise the pool's own key. */
    private String findKey(Binder binder, String property, @Nullable Object current) {
        String own = prefix + "." + property;
        String shared = prefix.substring(0, prefix.lastIndexOf('.') + 1) + property;
        return bind(binder, own).isEmpty() && bind(binder, shared).isPresent() && isConfigured(binder, shared, current)
                ? shared
                : own;
    }

    /** Without a key, the pool has the value that the application's code has set. */
    private static int findDefault(Binder binder, String key, int current, int ofDruid) {
        return bind(binder, key).isPresent() ? ofDruid : current;
    }

    private static boolean isConfigured(Binder binder, String key, @Nullable Object current) {
        return bind(binder, key).orElse("").equals(Objects.toString(current, ""));
    }

    private static Optional<String> bind(Binder binder, String key) {
        return binder.bind(key, String.class).map(Optional::of).orElseGet(Optional::empty);
    }

    private Stream<String> loginKeys() {
        return loginIsBound ? Stream.of(urlKey, usernameKey, passwordKey) : Stream.empty();
    }

    boolean handles(ConfigurationPropertyName key) {
        return settings.handles(key)
                || Stream.concat(loginKeys(), Stream.of(initialSizeKey))
                        .map(ConfigurationPropertyName::of)
                        .anyMatch(key::equals);
    }

    void validate(PropertyChange change) {
        settings.validate(change);
        Binder binder = change.binder();
        if (change.hasChanged(initialSizeKey) || change.hasChanged(maxActiveKey)) {
            int initial = binder.bind(initialSizeKey, Integer.class).orElse(0);
            int max = binder.bind(maxActiveKey, Integer.class).orElse(pool.getMaxActive());
            if (initial > max)
                throw new IllegalArgumentException(
                        initialSizeKey + ": " + initial + " (expected: <= " + maxActiveKey + ", which is " + max + ")");
        }
        if (!change.isDryRun() && loginKeys().anyMatch(change::hasChanged)) tryLogin(binder);
    }

    void forecast(PropertyChange change) {
        loginKeys().forEach(key -> change.reportUnchecked(key, DatabaseCheck.SKIPPED));
        Binder binder = change.binder();
        if (!isConfigured(binder, initialSizeKey, pool.getInitialSize()))
            change.requireRestart(initialSizeKey, "the pool uses it only when it starts");
        if (loginKeys().anyMatch(change::hasChanged) && !hasSameUrlAndUser(binder))
            loginKeys().forEach(key -> change.requireRestart(key, "a running pool keeps its URL and user"));
    }

    private boolean hasSameUrlAndUser(Binder binder) {
        return isConfigured(binder, urlKey, pool.getUrl()) && isConfigured(binder, usernameKey, pool.getUsername());
    }

    void apply(PropertyChange change, UndoLog undo) {
        settings.apply(change, undo);
        Binder binder = change.binder();
        if (loginKeys().noneMatch(change::hasChanged) || !hasSameUrlAndUser(binder)) return;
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

    Map<String, String> currentValues() {
        return settings.currentValues();
    }

    void report(AdapterMetrics metrics) {
        if (pool.isClosed()) return;
        metrics.reportGauge("active", pool.getActiveCount())
                .reportGauge("idle", pool.getPoolingCount())
                .reportGauge("waiting", pool.getWaitThreadCount())
                .reportGauge("max", pool.getMaxActive());
    }
}
