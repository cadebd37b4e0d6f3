package dev.attune.spring.autoconfigure;

import dev.attune.spring.adapter.caffeine.CacheStatisticsEnabler;
import dev.attune.spring.adapter.caffeine.CaffeineAdapter;
import dev.attune.spring.adapter.druid.DruidAdapter;
import dev.attune.spring.adapter.feign.FeignAdapter;
import dev.attune.spring.adapter.feign.FeignTimeouts;
import dev.attune.spring.adapter.gateway.GatewayAdapter;
import dev.attune.spring.adapter.hikari.ConnectionSetupStep;
import dev.attune.spring.adapter.hikari.HikariAdapter;
import dev.attune.spring.adapter.hikari.HikariPoolRegistry;
import dev.attune.spring.adapter.jetty.JettyAdapter;
import dev.attune.spring.adapter.resilience4j.Resilience4jAdapter;
import dev.attune.spring.adapter.routing.RoutingAdapter;
import dev.attune.spring.adapter.task.ScheduledMethodAdapter;
import dev.attune.spring.adapter.task.TaskPoolAdapter;
import dev.attune.spring.adapter.tomcat.TomcatAdapter;
import dev.attune.spring.source.AttuneConnection;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/**
 * Registers the adapter of each library on the class path. An adapter that is switched off is not created, so it does
 * not touch the library at all.
 */
@AutoConfiguration(after = AttuneAutoConfiguration.class)
@Conditional(OnAttuneImport.class)
public final class AttuneAdaptersAutoConfiguration {
    @Bean
    @ConditionalOnProperty(name = "attune.adapters.task-pools.enabled", matchIfMissing = true)
    TaskPoolAdapter attuneTaskPoolAdapter(ConfigurableListableBeanFactory factory) {
        return new TaskPoolAdapter(factory);
    }

    @Bean
    @ConditionalOnProperty(name = "attune.adapters.scheduled.enabled", matchIfMissing = true)
    ScheduledMethodAdapter attuneScheduledMethodAdapter(ConfigurableListableBeanFactory factory) {
        return new ScheduledMethodAdapter(factory);
    }

    @Bean
    @ConditionalOnClass(name = "org.springframework.jdbc.datasource.AbstractDataSource")
    @ConditionalOnProperty(name = "attune.adapters.routing.enabled", matchIfMissing = true)
    RoutingAdapter attuneRoutingAdapter(ConfigurableApplicationContext context, AttuneConnection connection) {
        return new RoutingAdapter(context, connection.reads());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "com.zaxxer.hikari.HikariDataSource")
    @ConditionalOnProperty(name = "attune.adapters.hikari.enabled", matchIfMissing = true)
    static class WithHikari {
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static HikariPoolRegistry attuneHikariPoolRegistry(
                ConfigurableListableBeanFactory factory, Environment environment) {
            return new HikariPoolRegistry(factory, environment);
        }

        @Bean
        HikariAdapter attuneHikariAdapter(HikariPoolRegistry registry) {
            return new HikariAdapter(registry);
        }

        @Bean
        ConnectionSetupStep attuneConnectionSetupStep(HikariPoolRegistry registry) {
            return new ConnectionSetupStep(registry);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "com.alibaba.druid.pool.DruidDataSource")
    @ConditionalOnProperty(name = "attune.adapters.druid.enabled", matchIfMissing = true)
    static class WithDruid {
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static DruidAdapter attuneDruidAdapter(ConfigurableListableBeanFactory factory, Environment environment) {
            return new DruidAdapter(factory, environment);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.apache.catalina.startup.Tomcat")
    @ConditionalOnProperty(name = "attune.adapters.tomcat.enabled", matchIfMissing = true)
    static class WithTomcat {
        @Bean
        TomcatAdapter attuneTomcatAdapter(ApplicationContext context) {
            return new TomcatAdapter(context);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.eclipse.jetty.server.Server")
    @ConditionalOnProperty(name = "attune.adapters.jetty.enabled", matchIfMissing = true)
    static class WithJetty {
        @Bean
        JettyAdapter attuneJettyAdapter(ApplicationContext context) {
            return new JettyAdapter(context);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(
            name = {
                "com.github.benmanes.caffeine.cache.Caffeine",
                "org.springframework.cache.caffeine.CaffeineCacheManager"
            })
    @ConditionalOnProperty(name = "attune.adapters.caffeine.enabled", matchIfMissing = true)
    static class WithCaffeine {
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static CacheStatisticsEnabler attuneCacheStatisticsEnabler(
                ConfigurableListableBeanFactory factory, Environment environment) {
            return new CacheStatisticsEnabler(factory, environment);
        }

        @Bean
        CaffeineAdapter attuneCaffeineAdapter(ConfigurableListableBeanFactory factory, Environment environment) {
            return new CaffeineAdapter(factory, environment);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(
            name = {
                "io.github.resilience4j.common.retry.configuration.CommonRetryConfigurationProperties",
                "io.github.resilience4j.retry.Retry",
                "io.github.resilience4j.timelimiter.TimeLimiter",
                "io.github.resilience4j.bulkhead.Bulkhead",
                "io.github.resilience4j.ratelimiter.RateLimiter",
                "io.github.resilience4j.circuitbreaker.CircuitBreaker"
            })
    @ConditionalOnProperty(name = "attune.adapters.resilience4j.enabled", matchIfMissing = true)
    static class WithResilience4j {
        @Bean
        Resilience4jAdapter attuneResilience4jAdapter(ConfigurableListableBeanFactory factory) {
            return new Resilience4jAdapter(factory);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.cloud.gateway.config.GatewayProperties")
    @ConditionalOnProperty(name = "attune.adapters.gateway.enabled", matchIfMissing = true)
    static class WithGateway {
        @Bean
        GatewayAdapter attuneGatewayAdapter(ConfigurableApplicationContext context) {
            return new GatewayAdapter(context);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {"org.springframework.cloud.openfeign.FeignClientProperties", "feign.Capability"})
    @ConditionalOnProperty(name = "attune.adapters.feign.enabled", matchIfMissing = true)
    static class WithFeign {
        @Bean
        FeignTimeouts attuneFeignTimeouts(Environment environment) {
            return new FeignTimeouts(environment);
        }

        @Bean
        FeignAdapter attuneFeignAdapter(ConfigurableApplicationContext context, FeignTimeouts timeouts) {
            return new FeignAdapter(context, timeouts);
        }
    }
}
