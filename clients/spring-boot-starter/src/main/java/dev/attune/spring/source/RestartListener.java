package dev.attune.spring.source;

import dev.attune.client.config.Config;
import dev.attune.spring.restart.HealthCheck;
import dev.attune.spring.restart.ProbeFilters;
import dev.attune.spring.restart.ProbeLog;
import dev.attune.spring.restart.RestartShutdown;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Records and reports the outcome of a start, and stops the application when a rollout restarts it. */
final class RestartListener implements ApplicationListener<SpringApplicationEvent>, Ordered {
    private final ProbeLog probes = new ProbeLog(System::nanoTime);
    // A start can fail before there is a context.
    private @Nullable ConfigurableEnvironment environment;

    /** Created by Spring Boot. */
    RestartListener() {}

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (event instanceof ApplicationEnvironmentPreparedEvent prepared) environment = prepared.getEnvironment();
        if (event instanceof ApplicationPreparedEvent prepared)
            environment = prepared.getApplicationContext().getEnvironment();
        ConfigurableEnvironment known = environment;
        AttuneConnection connection = known == null ? null : AttuneConnection.of(known);
        if (known == null || connection == null || connection.isClosed()) return;

        if (event instanceof ApplicationPreparedEvent prepared) prepare(connection, prepared.getApplicationContext());
        if (event instanceof ApplicationStartedEvent) connection.setStarting(false);
        if (event instanceof ApplicationReadyEvent ready) finishStart(connection, ready.getApplicationContext());
        if (event instanceof ApplicationFailedEvent failed) report(connection, failed.getException());
    }

    private void prepare(AttuneConnection connection, ConfigurableApplicationContext context) {
        // Spring Cloud repeats the event after the refresh.
        if (context.isActive()) return;
        connection.setStarting(true);
        connection.listConfigs().forEach(Config::markStarting);
        if (!connection.isRestartable()) return;
        context.getBeanFactory().addBeanPostProcessor(probes);
        ProbeFilters.register(context, probes);
        // Before version 3.4, Spring Boot drops the requests in progress by default.
        context.getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource("attuneRestartDefaults", Map.of("server.shutdown", "graceful")));
    }

    private static void report(AttuneConnection connection, Throwable failure) {
        // The start may have failed before its context was prepared.
        connection.listConfigs().forEach(Config::markStarting);
        if (!connection.isObserver())
            connection.findOwnConfig().ifPresent(config -> config.reportStartFailure(failure));
        connection.close();
    }

    private void finishStart(AttuneConnection connection, ConfigurableApplicationContext context) {
        // Spring Cloud's bootstrap context is ready long before the application.
        if (context.getBeanNamesForType(AttuneConnection.class, false, false).length == 0) return;
        connection.listConfigs().forEach(Config::markStarted);
        if (!connection.isRestartable()) return;
        AttuneRestartProperties settings = connection.restartProperties();
        HealthCheck check = new HealthCheck(context, probes);
        RestartShutdown shutdown = new RestartShutdown(context, settings.drain(), connection::close);
        for (Config config : connection.listConfigs()) config.onRestart(settings.minUptime(), shutdown, check);
    }
}
