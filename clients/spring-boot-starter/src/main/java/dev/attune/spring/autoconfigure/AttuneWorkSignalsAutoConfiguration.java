package dev.attune.spring.autoconfigure;

import dev.attune.spring.restart.ReadinessGauge;
import dev.attune.spring.signal.FeignCallTimer;
import dev.attune.spring.signal.RequestGauge;
import dev.attune.spring.source.AttuneConnection;
import java.util.stream.Stream;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Auto-configures what the starter measures itself. That needs no Micrometer, and none of its filters or limits apply. */
@AutoConfiguration(after = AttuneAutoConfiguration.class)
@Conditional(OnAttuneImport.class)
@ConditionalOnProperty(name = "attune.signals.enabled", matchIfMissing = true)
public final class AttuneWorkSignalsAutoConfiguration {
    /** The auto-configurations of Actuator's metrics, up to Spring Boot 3 and from 4. */
    private static final String[] ACTUATOR_METRICS = {
        "org.springframework.boot.actuate.autoconfigure.metrics.MetricsAutoConfiguration",
        "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration"
    };

    @Bean
    static RequestGauge attuneRequestGauge(ApplicationContext context) {
        return new RequestGauge(context);
    }

    @Bean
    ReadinessGauge attuneReadinessGauge(ApplicationContext context, AttuneConnection connection) {
        return new ReadinessGauge(context, connection.signalInterval(), System::nanoTime);
    }

    @Bean
    @Lazy(false)
    SmartInitializingSingleton attuneWorkSignals(
            ApplicationContext context, AttuneConnection connection, ReadinessGauge readiness, RequestGauge requests) {
        return () -> connection.signals().ifPresent(signals -> {
            Stream.of(readiness, requests).forEach(signals::source);
            if (Stream.of(ACTUATOR_METRICS).noneMatch(context::containsBeanDefinition)) requests.timeRequests(signals);
        });
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "feign.Capability")
    static class WithFeign {
        @Bean
        FeignCallTimer attuneFeignCallTimer(AttuneConnection connection) {
            return new FeignCallTimer(connection::signals);
        }
    }
}
