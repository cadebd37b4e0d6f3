package dev.attune.spring.signal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.signal.Signals;
import dev.attune.model.signal.LogLine;
import dev.attune.model.signal.Measurement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.Logger;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.builder.api.ConfigurationBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class Log4jSignalAppenderTest {
    private final LoggerContext logging = new LoggerContext("test");
    private final Logger logger = logging.getLogger("orders");
    private final List<LogLine> lines = new ArrayList<>();
    private final List<Measurement> measured = new ArrayList<>();
    private final Signals signals = new Signals(
            (measurements, logged) -> {
                measured.addAll(measurements);
                lines.addAll(logged);
                return true;
            },
            Runnable::run,
            Duration.ofSeconds(10));

    private static Configuration configure(boolean isAdditive) {
        var builder = ConfigurationBuilderFactory.newConfigurationBuilder();
        return builder.add(builder.newRootLogger(Level.DEBUG))
                .add(builder.newLogger("orders", Level.DEBUG).addAttribute("additivity", isAdditive))
                .build(false);
    }

    @BeforeEach
    void start() {
        logging.start(configure(true));
    }

    @AfterEach
    void stop() {
        logging.stop();
    }

    @Test
    void linesOfTheLeastLevelAndAbove_areReportedUntilItIsClosed() {
        try (Log4jSignalAppender appender = Log4jSignalAppender.begin(logging, signals, Level.INFO)) {
            assertThat(appender.isStarted()).isTrue();
            logger.debug("not reported");
            logger.info("order {} packed", 17);
            logger.fatal("no carrier", new IllegalStateException("away"));
        }
        logger.error("after the end");
        signals.tick(0);

        assertThat(lines).extracting(LogLine::level).containsExactly("INFO", "ERROR");
        assertThat(lines.get(0).text()).isEqualTo("order 17 packed");
        assertThat(lines.get(1).text())
                .startsWith("no carrier\njava.lang.IllegalStateException: away\n\tat dev.attune.");
        assertThat(measured).isEmpty();
    }

    @Test
    void configurationThatIsReadAgain_doesNotEndIt_evenWithoutAdditivity() {
        try (Log4jSignalAppender appender = Log4jSignalAppender.begin(logging, signals, Level.INFO)) {
            logging.setConfiguration(configure(false));
            signals.tick(0);
            logger.info("still reported");
            signals.tick(Duration.ofSeconds(10).toNanos());
            assertThat(appender.isStarted()).isTrue();
        }

        assertThat(lines).extracting(LogLine::text).containsExactly("still reported");
        assertThat(measured).extracting(Measurement::name).containsOnly("attune_log_reported");
    }
}
