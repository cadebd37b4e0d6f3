package dev.attune.spring.autoconfigure;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.spring.adapter.logging.LogLevelAdapter;
import dev.attune.spring.live.LiveBeans;
import dev.attune.spring.live.LiveValues;
import dev.attune.spring.live.ReleaseSwitch;
import dev.attune.spring.source.AttuneConnection;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.ConfigurableEnvironment;

/** Auto-configures live updates of properties beans and values, and exposes the SDK's objects as beans. */
@AutoConfiguration
public final class AttuneAutoConfiguration {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static LiveBeans attuneLiveBeans(ConfigurableEnvironment environment) {
        return new LiveBeans(AttuneConnection.of(environment));
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ConfigurationPropertiesBindHandlerAdvisor attuneBindings(LiveBeans beans) {
        return beans.bindings();
    }

    /** The beans for an application that has an {@code attune:} import. */
    @Configuration(proxyBeanMethods = false)
    @Conditional(OnAttuneImport.class)
    static class Imported {
        // ReleaseSwitch closes the connection, because it must stop first.
        @Bean(destroyMethod = "")
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static AttuneConnection attuneConnection(ConfigurableEnvironment environment) {
            return AttuneConnection.required(environment);
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static LiveValues attuneLiveValues(
                ConfigurableListableBeanFactory factory, ConfigurableEnvironment environment) {
            return new LiveValues(factory, environment.getProperty("attune.live.values", Boolean.class, true));
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static ForeignAnnotationChecker attuneForeignAnnotationChecker(ConfigurableListableBeanFactory factory) {
            return new ForeignAnnotationChecker(factory, factory.getBeanClassLoader());
        }

        @Bean
        LogLevelAdapter attuneLogLevelAdapter(
                ObjectProvider<LoggingSystem> system,
                ObjectProvider<LoggerGroups> groups,
                ConfigurableEnvironment environment) {
            return new LogLevelAdapter(
                    system.getIfAvailable(() -> LoggingSystem.get(getClass().getClassLoader())),
                    groups.getIfAvailable(LoggerGroups::new),
                    environment);
        }

        @Bean
        @Lazy(false)
        ReleaseSwitch attuneReleaseSwitch(
                AttuneConnection connection,
                LiveBeans beans,
                ObjectProvider<LiveValues> values,
                ConfigurableApplicationContext context) {
            return new ReleaseSwitch(connection, beans, values.getIfAvailable(), context);
        }

        @Bean(destroyMethod = "")
        @ConditionalOnMissingBean
        AttuneClient attuneClient(AttuneConnection connection) {
            return connection.client();
        }

        /** Returns the application's own configuration, for the SDK's typed handles and listeners. */
        @Bean(destroyMethod = "")
        @Lazy
        @ConditionalOnMissingBean
        Config attuneConfig(AttuneConnection connection) {
            return connection.config(connection.application());
        }
    }
}
