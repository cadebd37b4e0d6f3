package dev.attune.server;

import java.util.Locale;
import java.util.logging.Level;
import picocli.CommandLine.Option;

/** The options of a node's log. */
final class LogSettings {
    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            description = "Log events from this level on: debug, info, warn or error. Default: info")
    private String level = "info";

    @Option(
            names = "--log-format",
            paramLabel = "FORMAT",
            description = "text, or json for one object a line. Default: text")
    private String format = "text";

    void install() {
        Level least = switch (level.toLowerCase(Locale.ROOT)) {
            case "debug" -> Level.FINE;
            case "info" -> Level.INFO;
            case "warn", "warning" -> Level.WARNING;
            case "error" -> Level.SEVERE;
            default ->
                throw new IllegalArgumentException("--log-level: " + level + " (expected: debug, info, warn or error)");
        };
        if (!format.matches("(?i)text|json"))
            throw new IllegalArgumentException("--log-format: " + format + " (expected: text or json)");
        LogFormat.install(least, format.equalsIgnoreCase("json"));
    }
}
