package dev.attune.spring.source;

import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/** Prefers {@code db-prod.yaml} to {@code db-dev.yaml} once Spring knows the active profiles, and before logging and conditions read the files. */
final class ProfileOrderListener implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
    /** Created by Spring Boot. */
    ProfileOrderListener() {}

    @Override
    public int getOrder() {
        return LoggingApplicationListener.DEFAULT_ORDER - 2;
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        AttuneConnection connection = AttuneConnection.of(event.getEnvironment());
        if (connection != null && connection.isReading() && !connection.isClosed())
            connection.orderFiles(event.getEnvironment());
    }
}
