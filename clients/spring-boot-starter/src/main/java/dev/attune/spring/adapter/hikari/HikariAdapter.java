package dev.attune.spring.adapter.hikari;

import com.zaxxer.hikari.HikariPoolMXBean;
import dev.attune.model.signal.Measurement;
import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.AdapterMetrics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Changes the sizes, timeouts and credentials of every HikariCP pool that is bound to properties. */
public final class HikariAdapter implements ComponentAdapter {
    private final HikariPoolRegistry registry;

    public HikariAdapter(HikariPoolRegistry registry) {
        this.registry = registry;
    }

    @Override
    public String name() {
        return "hikari";
    }

    @Override
    public boolean handles(ConfigurationPropertyName key) {
        return registry.pools().stream().anyMatch(pool -> pool.handles(key));
    }

    @Override
    public boolean validatesDryRuns() {
        return true;
    }

    @Override
    public void validate(PropertyChange change) {
        registry.pools().forEach(pool -> pool.validate(change));
    }

    @Override
    public void forecast(PropertyChange change) {
        registry.pools().forEach(pool -> pool.forecast(change));
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        registry.pools().forEach(pool -> pool.apply(change, undo));
    }

    @Override
    public Map<String, String> currentValues() {
        Map<String, String> values = new TreeMap<>();
        registry.pools().forEach(pool -> values.putAll(pool.currentValues()));
        return values;
    }

    @Override
    public void collectMetrics(Consumer<Measurement> sink) {
        registry.latestInstances().forEach((bean, pool) -> {
            if (pool.isClosed()) return;
            // A pool starts at its first query.
            HikariPoolMXBean running = pool.getHikariPoolMXBean();
            new AdapterMetrics(sink, name(), Map.of("name", bean))
                    .reportGauge("active", running == null ? 0 : running.getActiveConnections())
                    .reportGauge("idle", running == null ? 0 : running.getIdleConnections())
                    .reportGauge("waiting", running == null ? 0 : running.getThreadsAwaitingConnection())
                    .reportGauge("max", ManagedPool.sizeOf(pool));
        });
    }
}
