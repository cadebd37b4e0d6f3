package dev.attune.spring.adapter.routing;

import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.source.KeyReadLog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;

/** Resizes the pools inside routing data sources, and tests their new logins. It rejects no release. Thread-safe. */
public final class RoutingAdapter implements ComponentAdapter, SmartInitializingSingleton {
    private final ConfigurableApplicationContext context;
    private final KeyReadLog reads;
    private volatile List<RoutedPool> pools = List.of();

    public RoutingAdapter(ConfigurableApplicationContext context, KeyReadLog reads) {
        this.context = context;
        this.reads = reads;
    }

    @Override
    public void afterSingletonsInstantiated() {
        try {
            reads.runAs(KeyReadLog.KeyReader.IGNORED, () -> pools = new RoutedPoolFinder(context).findAll());
        } catch (RuntimeException | LinkageError e) {
            LogFactory.getLog(RoutingAdapter.class).warn("Cannot find the pools of a routing data source", e);
        }
    }

    @Override
    public String name() {
        return "routing";
    }

    @Override
    public boolean handles(ConfigurationPropertyName key) {
        return pools.stream().anyMatch(pool -> pool.handles(key));
    }

    @Override
    public void forecast(PropertyChange change) {
        pools.forEach(pool -> pool.forecast(change));
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        pools.forEach(pool -> pool.resize(change, undo));
        RoutedLogin.testAll(
                pools.stream().flatMap(pool -> pool.login().stream()).toList(), change);
    }

    @Override
    public Map<String, String> currentValues() {
        Map<String, String> values = new TreeMap<>();
        pools.forEach(pool -> values.putAll(pool.currentValues()));
        return values;
    }
}
