package dev.attune.spring.autoconfigure;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import dev.attune.spring.signal.SignalAppender;
import dev.attune.spring.source.AttuneConnection;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Auto-configures the reporting of Logback's log lines to the server. {@code attune.signals.log-level} sets the lowest
 * reported level: INFO by default, OFF for none. {@code attune.signals.enabled=false} disables all signals.
 */
@AutoConfiguration(after = AttuneAutoConfiguration.class)
@Conditional(OnAttuneImport.class)
@ConditionalOnClass(LoggerContext.class)
@ConditionalOnProperty(name = "attune.signals.enabled", matchIfMissing = true)
public final class AttuneLogSignalsAutoConfiguration {
    @Bean
    @Lazy(false)
    LogSignals attuneLogSignals(AttuneConnection connection, Environment environment) {
        Level least = Level.toLevel(environment.getProperty("attune.signals.log-level", "INFO"), Level.INFO);
        // Logback may be on the class path while SLF4J is bound to another library.
        return LoggerFactory.getILoggerFactory() instanceof LoggerContext logging && least != Level.OFF
                ? new LogSignals(connection.signals().map(each -> SignalAppender.begin(logging, each, least)))
                : new LogSignals(Optional.empty());
    }

    /** Reports log lines while the application runs. */
    static final class LogSignals implements AutoCloseable {
        private final Optional<SignalAppender> appender;

        LogSignals(Optional<SignalAppender> appender) {
            this.appender = appender;
        }

        @Override
        public void close() {
            appender.ifPresent(SignalAppender::close);
        }
    }
}
