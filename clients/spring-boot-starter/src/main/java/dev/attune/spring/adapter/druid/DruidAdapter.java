package dev.attune.spring.adapter.druid;

import com.alibaba.druid.pool.DruidDataSource;
import dev.attune.model.signal.Measurement;
import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.AdapterMetrics;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;

/** Changes the sizes, timeouts and password of every singleton Druid pool, as far as they come from properties. Thread-safe. */
public final class DruidAdapter implements ComponentAdapter, BeanPostProcessor, PriorityOrdered {
    private final ConfigurableListableBeanFactory factory;
    private final Environment environment;
    private final Map<String, DruidPool> pools = new ConcurrentSkipListMap<>();
    private final Map<String, DruidLogin> logins = new ConcurrentSkipListMap<>();

    public DruidAdapter(ConfigurableListableBeanFactory factory, Environment environment) {
        this.factory = factory;
        this.environment = environment;
    }

    /** Sees each pool before another post-processor wraps it. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        // A release recreates a refresh-scoped pool.
        if (bean instanceof DruidDataSource pool
                && factory.containsBeanDefinition(name)
                && factory.getMergedBeanDefinition(name).isSingleton()
                && !factory.containsBeanDefinition("scopedTarget." + name)) {
            Binder binder = Binder.get(environment);
            Optional<String> prefix = LibraryCalls.findPrefix(factory, name);
            prefix.ifPresent(each -> pools.putIfAbsent(name, new DruidPool(pool, each, binder)));
            DruidLogin.find(pool, prefix, binder).ifPresent(login -> logins.putIfAbsent(name, login));
        }
        return bean;
    }

    @Override
    public String name() {
        return "druid";
    }

    @Override
    public boolean handles(ConfigurationPropertyName key) {
        return pools.values().stream().anyMatch(pool -> pool.handles(key))
                || logins.values().stream().anyMatch(login -> login.handles(key));
    }

    @Override
    public boolean validatesDryRuns() {
        return true;
    }

    @Override
    public void validate(PropertyChange change) {
        pools.values().forEach(pool -> pool.validate(change));
        logins.values().forEach(login -> login.validate(change));
    }

    @Override
    public void forecast(PropertyChange change) {
        pools.values().forEach(pool -> pool.forecast(change));
        logins.values().forEach(login -> login.forecast(change));
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        pools.values().forEach(pool -> pool.apply(change, undo));
        logins.values().forEach(login -> login.apply(change, undo));
    }

    @Override
    public Map<String, String> currentValues() {
        Map<String, String> values = new TreeMap<>();
        pools.values().forEach(pool -> values.putAll(pool.currentValues()));
        return values;
    }

    @Override
    public void collectMetrics(Consumer<Measurement> sink) {
        pools.forEach((bean, pool) -> pool.report(new AdapterMetrics(sink, name(), Map.of("name", bean))));
    }
}
