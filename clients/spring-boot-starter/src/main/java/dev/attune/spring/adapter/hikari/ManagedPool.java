package dev.attune.spring.adapter.hikari;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.pool.HikariPool;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.NumericSetting;
import dev.attune.spring.adapter.support.SettingGroup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ReflectionUtils;

/** One HikariCP pool and the keys below its prefix. */
final class ManagedPool {
    private static final Log LOG = LogFactory.getLog(ManagedPool.class);
    private static final int DEFAULT_SIZE = 10;

    private final String name;
    private final HikariDataSource pool;
    private final String prefix;
    private final SettingGroup settings;
    private final PoolCredentials credentials;
    // HikariCP accepts smaller values than these at run time, but replaces them at startup. 0 disables each timeout.
    private final Map<NumericSetting, Long> minimumsUnlessZero = new LinkedHashMap<>();

    ManagedPool(String name, HikariDataSource pool, String prefix, HikariConfig defaults, Binder binder) {
        this.name = name;
        this.pool = pool;
        this.prefix = prefix;
        this.credentials = new PoolCredentials(pool, prefix, defaults, binder);
        addTimeout("connection-timeout", 250, defaults, HikariConfig::getConnectionTimeout, pool::setConnectionTimeout);
        addTimeout("idle-timeout", 10_000, defaults, HikariConfig::getIdleTimeout, pool::setIdleTimeout);
        addTimeout("max-lifetime", 30_000, defaults, HikariConfig::getMaxLifetime, pool::setMaxLifetime);
        addTimeout(
                "leak-detection-threshold",
                2_000,
                defaults,
                HikariConfig::getLeakDetectionThreshold,
                pool::setLeakDetectionThreshold);
        List<NumericSetting> timeouts = new ArrayList<>(minimumsUnlessZero.keySet());
        timeouts.add(NumericSetting.ofMillis(
                prefix + ".validation-timeout",
                250,
                defaults.getValidationTimeout(),
                pool::getValidationTimeout,
                pool::setValidationTimeout));
        this.settings = SettingGroup.of(timeouts)
                .withCappedRange(
                        NumericSetting.ofCount(
                                prefix + ".minimum-idle",
                                0,
                                defaults.getMinimumIdle() < 0 ? Integer.MAX_VALUE : defaults.getMinimumIdle(),
                                () -> pool.getMinimumIdle() < 0 ? sizeOf(pool) : pool.getMinimumIdle(),
                                pool::setMinimumIdle),
                        NumericSetting.ofCount(
                                prefix + ".maximum-pool-size",
                                1,
                                sizeOf(defaults),
                                () -> sizeOf(pool),
                                pool::setMaximumPoolSize));
    }

    private void addTimeout(
            String property,
            long minimum,
            HikariConfig defaults,
            ToLongFunction<HikariConfig> getter,
            LongConsumer setter) {
        // HikariCP stores a connection timeout of 0 as Integer.MAX_VALUE.
        LongSupplier current = () -> getter.applyAsLong(pool) == Integer.MAX_VALUE ? 0 : getter.applyAsLong(pool);
        minimumsUnlessZero.put(
                NumericSetting.ofMillis(prefix + "." + property, 0, getter.applyAsLong(defaults), current, setter),
                minimum);
    }

    /** A pool that has not started can have the size -1, which means the default. */
    static int sizeOf(HikariConfig config) {
        return config.getMaximumPoolSize() < 1 ? DEFAULT_SIZE : config.getMaximumPoolSize();
    }

    String name() {
        return name;
    }

    String prefix() {
        return prefix;
    }

    PoolCredentials credentials() {
        return credentials;
    }

    boolean handles(ConfigurationPropertyName key) {
        return settings.handles(key) || credentials.handles(key);
    }

    void validate(PropertyChange change) {
        settings.validate(change);
        minimumsUnlessZero.forEach((setting, minimum) -> {
            long value = setting.isChanged(change)
                    ? setting.findConfigured(change.binder()).orElse(0L)
                    : 0;
            if (value != 0 && value < minimum)
                throw new IllegalArgumentException(
                        setting.key() + ": " + value + " (expected: 0 or >= " + minimum + ")");
        });
        credentials.validate(change);
    }

    void forecast(PropertyChange change) {
        if (change.changedKeys().stream().anyMatch(this::handles)) credentials.forecast(change);
    }

    void apply(PropertyChange change, UndoLog undo) {
        if (change.changedKeys().stream().noneMatch(this::handles)) return;
        boolean newLifetime = change.hasChanged(prefix + ".max-lifetime");
        AtomicBoolean newCredentials = new AtomicBoolean();
        undo.add(() -> updateConnections(newCredentials.get(), newLifetime));
        if (credentials.apply(change, undo)) newCredentials.set(true);
        settings.apply(change, undo);
        updateConnections(newCredentials.get(), newLifetime);
    }

    private void updateConnections(boolean newCredentials, boolean newLifetime) {
        HikariPoolMXBean running = pool.getHikariPoolMXBean();
        if (running == null) return;
        // An in-memory database is erased when its last connection closes.
        boolean inMemory = String.valueOf(pool.getJdbcUrl()).matches(".*:mem(ory)?:.*");
        if (newCredentials || (newLifetime && !inMemory)) ConnectionEvictor.evictAll(running);
        else if (newLifetime) ConnectionEvictor.evictSurplus(running, 1);
        // HikariCP itself never closes connections because there are too many.
        else ConnectionEvictor.evictAboveMaximum(pool);
        runHousekeeping(running);
    }

    /** The pool copies its timeouts and opens missing connections in a private task, which runs every 30 seconds. */
    private static void runHousekeeping(HikariPoolMXBean running) {
        try {
            Class<?> task =
                    Class.forName(HikariPool.class.getName() + "$HouseKeeper", true, HikariPool.class.getClassLoader());
            ((Runnable) ReflectionUtils.accessibleConstructor(task, HikariPool.class)
                            .newInstance(running))
                    .run();
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.info("HikariCP applies new timeouts at its next housekeeping, within 30 seconds: " + e);
        }
    }

    Map<String, String> currentValues() {
        return settings.currentValues();
    }
}
