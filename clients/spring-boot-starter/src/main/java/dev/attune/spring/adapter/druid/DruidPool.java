package dev.attune.spring.adapter.druid;

import static dev.attune.spring.adapter.druid.DruidKeys.bind;
import static dev.attune.spring.adapter.druid.DruidKeys.findKey;
import static dev.attune.spring.adapter.druid.DruidKeys.isConfigured;

import com.alibaba.druid.pool.DruidDataSource;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.AdapterMetrics;
import dev.attune.spring.adapter.support.NumericSetting;
import dev.attune.spring.adapter.support.SettingGroup;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The sizes and timeouts of one Druid pool that is bound to properties. */
final class DruidPool {
    private final DruidDataSource pool;
    private final SettingGroup settings;
    private final String maxActiveKey;
    private final String initialSizeKey;

    DruidPool(DruidDataSource pool, String prefix, Binder binder) {
        this.pool = pool;
        maxActiveKey = findKey(binder, prefix, "max-active", pool.getMaxActive());
        initialSizeKey = findKey(binder, prefix, "initial-size", pool.getInitialSize());
        String maxWaitKey = findKey(binder, prefix, "max-wait", pool.getMaxWait());
        String minIdleKey = findKey(binder, prefix, "min-idle", pool.getMinIdle());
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

    /** Without a key, the pool has the value that the application's code has set. */
    private static int findDefault(Binder binder, String key, int current, int ofDruid) {
        return bind(binder, key).isPresent() ? ofDruid : current;
    }

    boolean handles(ConfigurationPropertyName key) {
        return settings.handles(key) || key.equals(ConfigurationPropertyName.of(initialSizeKey));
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
    }

    void forecast(PropertyChange change) {
        if (!isConfigured(change.binder(), initialSizeKey, pool.getInitialSize()))
            change.requireRestart(initialSizeKey, "the pool uses it only when it starts");
    }

    void apply(PropertyChange change, UndoLog undo) {
        settings.apply(change, undo);
        // Druid lends its idle connections regardless of the maximum.
        if (pool.getActiveCount() + pool.getPoolingCount() > pool.getMaxActive()) pool.shrink();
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
