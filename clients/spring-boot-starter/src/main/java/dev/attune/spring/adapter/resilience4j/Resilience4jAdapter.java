package dev.attune.spring.adapter.resilience4j;

import dev.attune.model.signal.Measurement;
import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import io.github.resilience4j.common.bulkhead.configuration.CommonBulkheadConfigurationProperties;
import io.github.resilience4j.common.circuitbreaker.configuration.CommonCircuitBreakerConfigurationProperties;
import io.github.resilience4j.common.ratelimiter.configuration.CommonRateLimiterConfigurationProperties;
import io.github.resilience4j.common.retry.configuration.CommonRetryConfigurationProperties;
import io.github.resilience4j.common.timelimiter.configuration.CommonTimeLimiterConfigurationProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Reconfigures the rate limiters, circuit breakers, bulkheads, retries and time limiters of Resilience4j 2. */
public final class Resilience4jAdapter implements ComponentAdapter {
    private final List<ManagedRegistry<?, ?>> registries = new ArrayList<>();

    public Resilience4jAdapter(ConfigurableListableBeanFactory factory) {
        ManagedRegistry.find(new RateLimiterModule(), factory, CommonRateLimiterConfigurationProperties.class)
                .ifPresent(registries::add);
        ManagedRegistry.find(new CircuitBreakerModule(), factory, CommonCircuitBreakerConfigurationProperties.class)
                .ifPresent(registries::add);
        ManagedRegistry.find(new BulkheadModule(), factory, CommonBulkheadConfigurationProperties.class)
                .ifPresent(registries::add);
        ManagedRegistry.find(new RetryModule(), factory, CommonRetryConfigurationProperties.class)
                .ifPresent(registries::add);
        ManagedRegistry.find(new TimeLimiterModule(), factory, CommonTimeLimiterConfigurationProperties.class)
                .ifPresent(registries::add);
    }

    @Override
    public String name() {
        return "resilience4j";
    }

    @Override
    public boolean handles(ConfigurationPropertyName key) {
        return registries.stream().anyMatch(registry -> registry.handles(key));
    }

    @Override
    public boolean validatesDryRuns() {
        return true;
    }

    @Override
    public void validate(PropertyChange change) {
        registries.forEach(registry -> registry.validate(change));
    }

    @Override
    public void forecast(PropertyChange change) {
        registries.forEach(registry -> registry.forecast(change));
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        registries.forEach(registry -> registry.apply(change, undo));
    }

    @Override
    public Map<String, String> currentValues() {
        Map<String, String> values = new TreeMap<>();
        registries.forEach(registry -> registry.addCurrentValues(values));
        return values;
    }

    @Override
    public void collectMetrics(Consumer<Measurement> sink) {
        registries.forEach(registry -> registry.collectMetrics(sink));
    }
}
