package dev.attune.spring.signal;

import dev.attune.client.signal.Signals;
import dev.attune.model.signal.Measurement;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the appenders of all logging libraries report. */
final class LogReport {
    /** Exceeds the number of frames that the server uses to compare stack traces. */
    private static final int FRAMES = 8;

    private LogReport() {}

    /** Tells the server that a log without lines has no errors, until the result is run. */
    static Runnable announce(Signals signals) {
        return signals.source(
                to -> to.accept(Measurement.now("attune_log_reported", Map.of(), Measurement.Gauge.of(1))));
    }

    /** Returns the lines that follow a message with an exception. */
    static String formatException(String className, @Nullable String message, Stream<StackTraceElement> frames) {
        StringBuilder trace = new StringBuilder("\n").append(className);
        if (message != null) trace.append(": ").append(message);
        frames.limit(FRAMES).forEach(each -> trace.append("\n\tat ").append(each));
        return trace.toString();
    }
}
