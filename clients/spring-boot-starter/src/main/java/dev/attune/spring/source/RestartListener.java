package dev.attune.spring.source;

import dev.attune.spring.restart.HealthCheck;
import dev.attune.spring.restart.ProbeLog;
import dev.attune.spring.restart.ServiceRegistrations;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Reports a failed start to the server, and stops the application when a rollout restarts it. */
final class RestartListener implements ApplicationListener<SpringApplicationEvent>, Ordered {
    private static final Log LOG = LogFactory.getLog(RestartListener.class);
    // EX_TEMPFAIL. A supervisor that restarts only after failures starts the process again too.
    private static final int EXIT_CODE = 75;

    private final AtomicBoolean stopping = new AtomicBoolean();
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
        if (event instanceof ApplicationReadyEvent ready) enableRestarts(connection, ready.getApplicationContext());
        if (event instanceof ApplicationFailedEvent failed) report(connection, failed.getException());
    }

    private void prepare(AttuneConnection connection, ConfigurableApplicationContext context) {
        connection.setStarting(true);
        if (!connection.isRestartable()) return;
        context.getBeanFactory().addBeanPostProcessor(probes);
        // Before version 3.4, Spring Boot drops the requests in progress by default.
        context.getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource("attuneRestartDefaults", Map.of("server.shutdown", "graceful")));
    }

    private static void report(AttuneConnection connection, Throwable failure) {
        if (!connection.isObserver())
            connection.findOwnConfig().ifPresent(config -> config.reportStartFailure(failure));
        connection.close();
    }

    private void enableRestarts(AttuneConnection connection, ConfigurableApplicationContext context) {
        AttuneRestartProperties settings = connection.restartProperties();
        // Spring Cloud's bootstrap context is ready long before the application.
        if (!connection.isRestartable()
                || context.getBeanNamesForType(AttuneConnection.class, false, false).length == 0) return;
        HealthCheck check = new HealthCheck(context, probes);
        for (String application : connection.applications())
            connection
                    .config(application)
                    .onRestart(settings.minUptime(), () -> stop(context, settings.drain()), check);
    }

    @SuppressWarnings("SystemExitOutsideMain")
    private void stop(ConfigurableApplicationContext context, Duration drain) {
        if (stopping.getAndSet(true)) return;
        try {
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            Duration registryDelay = ServiceRegistrations.deregister(context);
            boolean configured = Binder.get(context.getEnvironment())
                    .bind("attune.restart.drain", Duration.class)
                    .isBound();
            Duration wait = configured || registryDelay.isZero() ? drain : registryDelay;
            LOG.info("Restarting: refusing traffic, and exiting with code " + EXIT_CODE + " in " + wait.toSeconds()
                    + " s");
            Thread.sleep(wait.toMillis());
            context.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            System.exit(EXIT_CODE);
        }
    }
}
