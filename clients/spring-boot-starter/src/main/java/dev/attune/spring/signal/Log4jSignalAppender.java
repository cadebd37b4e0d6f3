package dev.attune.spring.signal;

import dev.attune.client.signal.Signals;
import java.util.stream.Stream;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.config.Property;

/** Reports the lines of Log4j 2 to the server, as {@link SignalAppender} does those of Logback. */
public final class Log4jSignalAppender extends AbstractAppender implements AutoCloseable {
    private final LoggerContext logging;
    private final Signals signals;
    private final Level least;
    private final Runnable endAnnouncement;
    private final Runnable endChecks;

    private Log4jSignalAppender(LoggerContext logging, Signals signals, Level least) {
        super("attune-signals", null, null, true, Property.EMPTY_ARRAY);
        this.logging = logging;
        this.signals = signals;
        this.least = least;
        this.endAnnouncement = LogReport.announce(signals);
        // A configuration that is loaded again has none of the earlier appenders, so each report checks for that.
        this.endChecks = signals.source(report -> attach());
    }

    /**
     * Starts reporting log lines until the result is closed.
     *
     * @param least the lowest level to report
     */
    public static Log4jSignalAppender begin(LoggerContext logging, Signals signals, Level least) {
        Log4jSignalAppender appender = new Log4jSignalAppender(logging, signals, least);
        appender.start();
        appender.attach();
        return appender;
    }

    private synchronized void attach() {
        if (!isStarted()) return;
        listLoggers()
                .filter(each -> !each.getAppenders().containsKey(getName()))
                .forEach(each -> each.addAppender(this, least, null));
    }

    /** Log4j's examples turn additivity off, and such loggers pass nothing to the root. */
    private Stream<LoggerConfig> listLoggers() {
        return Stream.concat(
                Stream.of(logging.getConfiguration().getRootLogger()),
                logging.getConfiguration().getLoggers().values().stream().filter(each -> !each.isAdditive()));
    }

    @Override
    public void append(LogEvent event) {
        Throwable thrown = event.getThrown();
        String trace = thrown == null
                ? ""
                : LogReport.formatException(
                        thrown.getClass().getName(), thrown.getMessage(), Stream.of(thrown.getStackTrace()));
        Level level = event.getLevel().isMoreSpecificThan(Level.ERROR) ? Level.ERROR : event.getLevel();
        signals.log(level.name(), event.getMessage().getFormattedMessage() + trace);
    }

    @Override
    public void close() {
        endChecks.run();
        listLoggers().forEach(each -> each.removeAppender(getName()));
        endAnnouncement.run();
        stop();
    }
}
