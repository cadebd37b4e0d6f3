package dev.attune.server;

import dev.attune.http.Json;
import dev.attune.model.text.UrlCredentials;
import dev.attune.services.base.audit.WriteLog;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.logging.ConsoleHandler;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import tools.jackson.databind.node.ObjectNode;

/** Formats each event as one line: {@code time=… level=… logger=… message} with an escaped stack trace, or JSON. */
final class LogFormat extends Formatter {
    /** Strong references, because a logger that is garbage collected loses its level. */
    private static final Map<Logger, Level> LEVELS = Map.of(
            // Libraries log much that no operator acts on.
            Logger.getLogger("com.alipay.sofa.jraft"), Level.WARNING,
            Logger.getLogger("io.netty"), Level.WARNING,
            Logger.getLogger("io.vertx"), Level.WARNING,
            // Warns at each first start that there is no snapshot yet.
            Logger.getLogger("com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage"), Level.SEVERE,
            // Warns about the Raft library's generated parsers. The only peer data that they parse is a snapshot's file
            // list.
            Logger.getLogger("com.google.protobuf.GeneratedMessage"), Level.SEVERE);

    private static final Logger OURS = Logger.getLogger("dev.attune");

    private static final int LINE_LENGTH = 220;

    private final boolean json;

    LogFormat(boolean json) {
        this.json = json;
    }

    /** Makes this the format of the process's log, on standard error. */
    static void install(Level least, boolean json) {
        Logger root = Logger.getLogger("");
        for (Handler each : root.getHandlers()) root.removeHandler(each);
        ConsoleHandler console = new ConsoleHandler();
        console.setFormatter(new LogFormat(json));
        console.setLevel(least);
        console.setFilter(new LibraryWarnings());
        root.addHandler(console);
        root.setLevel(Level.INFO);
        // Only Attune's loggers, because the debug output of libraries may contain headers and bodies.
        OURS.setLevel(least);
        LEVELS.forEach(Logger::setLevel);
    }

    @Override
    public String format(LogRecord record) {
        String time = Instant.ofEpochMilli(record.getMillis()).toString();
        List<String> messages = listMessages(record);
        StringBuilder lines = new StringBuilder(LINE_LENGTH * messages.size());
        for (String each : messages) {
            String message = UrlCredentials.hide(each);
            if (json) lines.append(json(record, time, message));
            else appendText(lines, record, time, message);
        }
        return lines.toString();
    }

    private static void appendText(StringBuilder line, LogRecord record, String time, String message) {
        line.append("time=")
                .append(time)
                .append(" level=")
                .append(level(record.getLevel()))
                .append(" logger=")
                .append(record.getLoggerName())
                .append(' ');
        escape(line, message);
        if (record.getThrown() != null) {
            line.append(" error=\"");
            escape(line, trace(record.getThrown()));
            line.append('"');
        }
        line.append('\n');
    }

    private static String json(LogRecord record, String time, String message) {
        ObjectNode line = Json.object()
                .put("time", time)
                .put("level", level(record.getLevel()))
                .put("logger", record.getLoggerName());
        if (message.startsWith("event=")) line.put("event", message.split("[= ]", 3)[1]);
        line.put("message", message);
        if (record.getThrown() != null) line.put("error", trace(record.getThrown()));
        return Json.write(line).toUtf8() + "\n";
    }

    private List<String> listMessages(LogRecord record) {
        Object[] parameters = record.getParameters();
        if (parameters != null && parameters.length == 1 && parameters[0] instanceof WriteLog.Lines lines)
            return lines.messages();
        return List.of(String.valueOf(formatMessage(record)));
    }

    private static String trace(Throwable thrown) {
        StringWriter trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        return UrlCredentials.hide(trace.toString());
    }

    private static String level(Level level) {
        if (level.intValue() >= Level.SEVERE.intValue()) return "ERROR";
        if (level.intValue() >= Level.WARNING.intValue()) return "WARN";
        return level.intValue() >= Level.INFO.intValue() ? "INFO" : "DEBUG";
    }

    /** Control characters would let a value forge a line or steer a terminal. */
    private static void escape(StringBuilder line, String text) {
        int plain = 0;
        while (plain < text.length() && text.charAt(plain) >= ' ' && text.charAt(plain) != 0x7f) plain++;
        line.append(text.substring(0, plain));
        for (int i = plain; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n') line.append("\\n");
            else if (c == '\t') line.append(' ');
            else if (c >= ' ' && c != 0x7f) line.append(c);
        }
    }
}
