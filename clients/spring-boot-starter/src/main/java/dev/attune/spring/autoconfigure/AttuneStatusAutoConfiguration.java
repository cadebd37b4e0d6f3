package dev.attune.spring.autoconfigure;

import dev.attune.spring.actuate.AttuneEndpoint;
import dev.attune.spring.actuate.AttuneStatus;
import dev.attune.spring.adapter.AdapterRegistry;
import dev.attune.spring.live.ReleaseSwitch;
import dev.attune.spring.source.AttuneConnection;
import java.time.Clock;
import java.util.List;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;

/** Auto-configures the actuator endpoint and the status behind health and metrics. */
@AutoConfiguration(after = AttuneAutoConfiguration.class)
@Conditional(OnAttuneImport.class)
public final class AttuneStatusAutoConfiguration {
    @Bean
    AttuneStatus attuneStatus(
            AttuneConnection connection, ConfigurableEnvironment environment, ReleaseSwitch releases) {
        return new AttuneStatus(
                connection,
                environment,
                Clock.systemUTC(),
                () -> releases.adapters().map(AdapterRegistry::all).orElse(List.of()));
    }

    /** Registers the endpoint when Spring Boot Actuator is present. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
    static class WithEndpoint {
        @Bean
        @ConditionalOnAvailableEndpoint
        AttuneEndpoint attuneEndpoint(AttuneStatus status) {
            return new AttuneEndpoint(status);
        }
    }
}
