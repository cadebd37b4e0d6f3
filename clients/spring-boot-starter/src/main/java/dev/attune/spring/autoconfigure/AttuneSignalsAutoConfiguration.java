package dev.attune.spring.autoconfigure;

import dev.attune.spring.restart.ReadinessGauge;
import dev.attune.spring.signal.CompositeOverflowPostProcessor;
import dev.attune.spring.signal.RequestGauge;
import dev.attune.spring.signal.SignalMeterRegistry;
import dev.attune.spring.source.AttuneConnection;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/**
 * Auto-configures the reporting of metrics to the server when Micrometer is present.
 * {@code attune.signals.enabled=false} disables it.
 */
@AutoConfiguration(
        after = AttuneAutoConfiguration.class,
        beforeName = {
            "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration",
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration"
        },
        afterName = {
            "org.springframework.boot.actuate.autoconfigure.metrics.export.simple.SimpleMetricsExportAutoConfiguration",
            "org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration"
        })
@Conditional(OnAttuneImport.class)
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnProperty(name = "attune.signals.enabled", matchIfMissing = true)
public final class AttuneSignalsAutoConfiguration {
    @Bean
    static CompositeOverflowPostProcessor attuneCompositeOverflowPostProcessor(ObjectProvider<MeterFilter> filters) {
        return new CompositeOverflowPostProcessor(filters);
    }

    @Bean
    static RequestGauge attuneRequestGauge(ApplicationContext context) {
        return new RequestGauge(context);
    }

    @Bean
    ReadinessGauge attuneReadinessGauge(ApplicationContext context, AttuneConnection connection) {
        return new ReadinessGauge(context, connection.signalInterval(), System::nanoTime);
    }

    /** The two gauges are sources of their own, so that no filter or limit of the registry applies to them. */
    @Bean
    SignalMeterRegistry attuneSignalMeterRegistry(
            AttuneConnection connection, ReadinessGauge readiness, RequestGauge requests) {
        SignalMeterRegistry registry = new SignalMeterRegistry();
        connection
                .signals()
                .ifPresent(signals -> List.of(readiness, requests, registry).forEach(signals::source));
        return registry;
    }
}
