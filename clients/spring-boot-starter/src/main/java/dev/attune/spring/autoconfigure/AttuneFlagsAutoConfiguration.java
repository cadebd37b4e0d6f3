package dev.attune.spring.autoconfigure;

import dev.attune.client.signal.FlagWork;
import dev.attune.client.signal.Signals;
import dev.attune.openfeature.AttuneProvider;
import dev.attune.spring.flags.ObservedWork;
import dev.attune.spring.flags.ProviderRegistration;
import dev.attune.spring.source.AttuneConnection;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.OpenFeatureAPI;
import io.micrometer.observation.ObservationRegistry;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Auto-configures feature flags when OpenFeature's SDK is present, in version 1.16 or newer. It comes last, so that it sees the providers and
 * clients of other starters. {@code attune.flags.enabled=false} disables it. Without an {@code attune:} import, as in a test, the client
 * returns the fallback values.
 */
@AutoConfiguration(after = AttuneAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(name = {"dev.openfeature.sdk.Awaitable", "dev.attune.openfeature.AttuneProvider"})
@ConditionalOnProperty(name = "attune.flags.enabled", matchIfMissing = true)
@ConditionalOnMissingBean(type = "dev.openfeature.sdk.FeatureProvider")
public final class AttuneFlagsAutoConfiguration {
    @Bean
    @Lazy(false)
    ProviderRegistration attuneProviderRegistration(
            ConfigurableEnvironment environment,
            ObjectProvider<OpenFeatureAPI> api,
            ObjectProvider<WorkLocator> observed) {
        boolean reports = environment.getProperty("attune.signals.enabled", Boolean.class, true);
        WorkLocator locator = observed.getIfAvailable(WorkLocator::new);
        Optional<AttuneConnection> connection = Optional.ofNullable(AttuneConnection.of(environment));
        Signals signals =
                reports ? connection.flatMap(AttuneConnection::signals).orElse(null) : null;
        AttuneProvider provider = connection
                .flatMap(AttuneConnection::findFlagConfig)
                .map(config -> new AttuneProvider(config, signals, () -> locator.current.get()))
                .orElse(null);
        return new ProviderRegistration(api.getIfUnique(OpenFeatureAPI::getInstance), provider);
    }

    @Bean
    @ConditionalOnMissingBean
    Client attuneFlagClient(ProviderRegistration registration) {
        return registration.createClient();
    }

    /** Finds the work of the calling thread. It learns of the observations late, because their handlers may evaluate flags. */
    static final class WorkLocator {
        private volatile Supplier<@Nullable FlagWork> current = FlagWork::current;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.observation.ObservationRegistry")
    static class WithObservations {
        @Bean
        WorkLocator attuneWorkLocator() {
            return new WorkLocator();
        }

        @Bean
        @Lazy(false)
        SmartInitializingSingleton attuneObservedWork(
                WorkLocator locator, ObjectProvider<ObservationRegistry> registries) {
            return () -> registries.ifUnique(registry -> {
                if (registry.isNoop()) return;
                registry.observationConfig().observationHandler(new ObservedWork());
                locator.current = () -> ObservedWork.findCurrent(registry);
            });
        }
    }
}
