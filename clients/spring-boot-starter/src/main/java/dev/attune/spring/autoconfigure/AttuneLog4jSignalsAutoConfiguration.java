package dev.attune.spring.autoconfigure;

import dev.attune.spring.signal.Log4jSignalAppender;
import dev.attune.spring.source.AttuneConnection;
import java.util.Optional;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LoggerContext;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Auto-configures the reporting of Log4j 2's lines, with the settings of {@link AttuneLogSignalsAutoConfiguration}. */
@AutoConfiguration(after = AttuneAutoConfiguration.class)
@Conditional(OnAttuneImport.class)
@ConditionalOnClass(LoggerContext.class)
@ConditionalOnProperty(name = "attune.signals.enabled", matchIfMissing = true)
public final class AttuneLog4jSignalsAutoConfiguration {
    @Bean
    @Lazy(false)
    Log4jSignals attuneLog4jSignals(AttuneConnection connection, Environment environment) {
        Level least = Level.toLevel(environment.getProperty("attune.signals.log-level", "INFO"), Level.INFO);
        // Its core may be on the class path while its API passes all lines to SLF4J.
        return LogManager.getContext(false) instanceof LoggerContext logging && !least.equals(Level.OFF)
                ? new Log4jSignals(connection.signals().map(each -> Log4jSignalAppender.begin(logging, each, least)))
                : new Log4jSignals(Optional.empty());
    }

    /** Reports log lines while the application runs. */
    static final class Log4jSignals implements AutoCloseable {
        private final Optional<Log4jSignalAppender> appender;

        Log4jSignals(Optional<Log4jSignalAppender> appender) {
            this.appender = appender;
        }

        @Override
        public void close() {
            appender.ifPresent(Log4jSignalAppender::close);
        }
    }
}
