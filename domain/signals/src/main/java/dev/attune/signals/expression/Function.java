package dev.attune.signals.expression;

import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The functions of expressions. Letters stand for the kinds of arguments: {@code S} a selector, {@code W} a duration,
 * {@code N} a number, {@code T} a text.
 */
enum Function {
    RATE("rate", "SW", (c, a) -> c.query.rate(sel(a, 0), ms(a, 1))),
    INCREASE("increase", "SW", (c, a) -> c.query.increase(sel(a, 0), ms(a, 1))),
    AVG("avg", "SW", (c, a) -> c.query.avg(sel(a, 0), ms(a, 1))),
    MIN("min", "SW", (c, a) -> c.query.min(sel(a, 0), ms(a, 1))),
    MAX("max", "SW", (c, a) -> c.query.max(sel(a, 0), ms(a, 1))),
    SUM("sum", "SW", (c, a) -> c.query.sum(sel(a, 0), ms(a, 1))),
    STDDEV("stddev", "SW", (c, a) -> c.query.stddev(sel(a, 0), ms(a, 1))),
    LAST("last", "S", (c, a) -> c.query.last(sel(a, 0))),
    COUNT("count", "S", (c, a) -> c.query.count(sel(a, 0))),
    INSTANCES("instances", "S", (c, a) -> c.query.instances(sel(a, 0))),
    QUANTILE("quantile", "NSW", (c, a) -> c.query.quantile(num(a, 0), sel(a, 1), ms(a, 2))),
    RATIO("ratio", "SSW", (c, a) -> c.query.ratio(sel(a, 0), sel(a, 1), ms(a, 2))),
    EWMA("ewma", "SW", (c, a) -> c.query.ewma(sel(a, 0), ms(a, 1))),
    BASELINE("baseline", "S", (c, a) -> c.query.baseline(sel(a, 0))),
    ZSCORE("zscore", "SW", (c, a) -> c.query.zscore(sel(a, 0), ms(a, 1))),
    DELTA(
            "delta_after_change",
            "SW",
            (c, a) -> c.query.deltaAfterChange(sel(a, 0), ms(a, 1), c.facts.changedAtMillis())),
    COVERAGE("coverage", "SW", (c, a) -> c.query.coverage(sel(a, 0), ms(a, 1))),
    ABSENT(
            "absent",
            "SW",
            (c, a) -> c.query.unlessDropped(sel(a, 0), ms(a, 1), known(c.query.absent(sel(a, 0), ms(a, 1)) ? 1 : 0))),
    LOGS("logs", "TW", (c, a) -> countLogLines(c.query, (String) a.get(0), ms(a, 1))),
    LOG_TEMPLATE(
            "log_template",
            "TW",
            (c, a) -> c.query.increase(labelled("log_template_total", "id", (String) a.get(0)), ms(a, 1))),
    LOG_MESSAGES("log_messages", "TW", (c, a) -> c.query.countLogMessages((String) a.get(0), ms(a, 1))),
    NEW_TEMPLATES("new_templates", "W", (c, a) -> c.query.increase(Selector.of("log_new_error_templates"), ms(a, 0))),
    PROMQL("promql", "T", (c, a) -> ExternalFunctions.readPromQl(c.query, (String) a.get(0))),
    ALERT("alert", "T", (c, a) -> ExternalFunctions.read(c.query, ExternalQuery.alert((String) a.get(0)))),
    SCHEDULE("schedule", "TT", (c, a) -> CronSchedule.read((String) a.get(0), (String) a.get(1), c.query.nowMillis())),
    CURRENT("current", "T", (c, a) -> known(c.facts.current((String) a.get(0)))),
    APPLIED_FOR("appliedFor", "T", (c, a) -> known(c.facts.appliedForSeconds((String) a.get(0)))),
    LEAST("least", "NN", (c, a) -> known(Math.min(num(a, 0), num(a, 1)))),
    GREATEST("greatest", "NN", (c, a) -> known(Math.max(num(a, 0), num(a, 1)))),
    /** Goodput minus a penalty for the share by which a latency exceeds its objective. */
    SLO_SCORE("slo_score", "NNNN", (c, a) -> known(num(a, 0) - num(a, 3) * Math.max(0, num(a, 1) / num(a, 2) - 1)));

    private static final long WINDOW_MILLIS_MAX = 14L * 24 * 3_600_000;

    private static final List<String> LOG_LEVELS = List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR");

    final String celName;
    final String arguments;
    // The bodies are stateless.
    @SuppressWarnings("ImmutableEnumChecker")
    private final Body body;

    Function(String celName, String arguments, Body body) {
        this.celName = celName;
        this.arguments = arguments;
        this.body = body;
    }

    private interface Body {
        Reading read(Context context, List<Object> arguments);
    }

    /** The data that functions read. */
    static final class Context {
        final SignalQuery query;
        final Facts facts;

        Context(SignalQuery query, Facts facts) {
            this.query = query;
            this.facts = facts;
        }
    }

    Reading read(Context context, List<Object> given) {
        for (int i = 0; i < given.size(); i++) {
            if (arguments.charAt(i) != 'W') continue;
            long millis = ms(given, i);
            if (millis <= 0 || millis > WINDOW_MILLIS_MAX)
                return new Reading(Double.NaN, 0, 0, "window: " + millis + " ms (expected: up to 14 d)");
        }
        return body.read(context, given);
    }

    /** Returns whether a call is recorded as an input of the evaluation. */
    boolean readsSignals() {
        return arguments.indexOf('S') >= 0
                || arguments.indexOf('W') >= 0
                || this == PROMQL
                || this == ALERT
                || this == SCHEDULE;
    }

    boolean isCondition() {
        return this == ABSENT || this == ALERT;
    }

    /** Returns a call with an example of each argument. */
    String example() {
        return arguments
                .chars()
                .mapToObj(kind -> switch (kind) {
                    case 'S' -> "metric";
                    case 'W' -> "1m";
                    case 'N' -> "0.95";
                    default -> "\"text\"";
                })
                .collect(Collectors.joining(", ", celName + "(", ")"));
    }

    /** Formats a call in the syntax of expressions. */
    String question(List<Object> given) {
        StringBuilder text = new StringBuilder(celName).append('(');
        for (int i = 0; i < given.size(); i++) {
            if (i > 0) text.append(',');
            text.append(given.get(i));
            if (arguments.charAt(i) == 'W') text.append('s');
        }
        return text.append(')').toString();
    }

    private static Selector sel(List<Object> arguments, int index) {
        return (Selector) arguments.get(index);
    }

    private static double num(List<Object> arguments, int index) {
        return (Double) arguments.get(index);
    }

    private static long ms(List<Object> arguments, int index) {
        return (long) (num(arguments, index) * 1_000);
    }

    private static Reading countLogLines(SignalQuery query, String level, long windowMillis) {
        return checkLogLevel(level)
                .map(problem -> new Reading(Double.NaN, 0, 0, problem))
                .orElseGet(() -> query.increase(
                        labelled("log_lines_total", "level", level.toUpperCase(Locale.ROOT)), windowMillis));
    }

    /** Returns the problem of a text that is not a log level. */
    static Optional<String> checkLogLevel(String level) {
        if (LOG_LEVELS.contains(level.toUpperCase(Locale.ROOT))) return Optional.empty();
        return Optional.of("logs: " + level + " is not a log level (expected: one of " + String.join(", ", LOG_LEVELS)
                + "); to count one message, use log_messages");
    }

    private static Selector labelled(String metric, String label, String text) {
        String value = text.replace("\\", "\\\\").replace("\"", "\\\"");
        return Selector.parse(metric + "{" + label + "=\"" + value + "\"}");
    }

    private static Reading known(double value) {
        return Double.isFinite(value) ? new Reading(value, 1, 0, "") : new Reading(Double.NaN, 0, 0, "not known");
    }
}
