package dev.attune.spring.signal;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import dev.attune.client.signal.Signals;
import java.util.stream.Stream;

/**
 * A Logback appender that reports log lines to the server, which counts them by level and template. An exception is
 * reported with its class, message and first frames. The appender runs in addition to the application's own appenders,
 * respects logger levels, and never blocks.
 */
public final class SignalAppender extends UnsynchronizedAppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Signals signals;
    private final Level least;
    private final Logger root;
    private final Runnable endAnnouncement;
    private final Runnable endChecks;
    private final Back back = new Back();

    private SignalAppender(Signals signals, Level least, Logger root) {
        this.signals = signals;
        this.least = least;
        this.root = root;
        this.endAnnouncement = LogReport.announce(signals);
        // Logback announces a reload only before it reads the new loggers, so each report checks for them.
        this.endChecks = signals.source(report -> attach());
    }

    /**
     * Starts reporting log lines until the result is closed.
     *
     * @param least the lowest level to report
     */
    public static SignalAppender begin(LoggerContext logging, Signals signals, Level least) {
        Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        SignalAppender appender = new SignalAppender(signals, least, root);
        appender.setName("attune-signals");
        appender.setContext(logging);
        appender.start();
        appender.attach();
        logging.addListener(appender.back);
        return appender;
    }

    /** A logger without additivity passes nothing to the root. One that has it again would report its lines twice. */
    private synchronized void attach() {
        for (Logger each : root.getLoggerContext().getLoggerList()) {
            if (isStarted() && (each.equals(root) || !each.isAdditive())) each.addAppender(this);
            else each.detachAppender(this);
        }
    }

    /**
     * Reattaches the appender, because Logback removes all appenders when it reloads its configuration, as with
     * {@code scan="true"}.
     */
    private final class Back implements LoggerContextListener {
        @Override
        public boolean isResetResistant() {
            return true;
        }

        @Override
        public void onReset(LoggerContext logging) {
            start();
            attach();
        }

        @Override
        public void onStart(LoggerContext logging) {}

        @Override
        public void onStop(LoggerContext logging) {}

        @Override
        public void onLevelChange(Logger logger, Level level) {}
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (!event.getLevel().isGreaterOrEqual(least)) return;
        IThrowableProxy thrown = event.getThrowableProxy();
        String message = event.getFormattedMessage();
        signals.log(event.getLevel().toString(), thrown == null ? message : message + trace(thrown));
    }

    private static String trace(IThrowableProxy thrown) {
        return LogReport.formatException(
                thrown.getClassName(),
                thrown.getMessage(),
                Stream.of(thrown.getStackTraceElementProxyArray()).map(StackTraceElementProxy::getStackTraceElement));
    }

    @Override
    public void close() {
        root.getLoggerContext().removeListener(back);
        endChecks.run();
        endAnnouncement.run();
        stop();
        attach();
    }
}
