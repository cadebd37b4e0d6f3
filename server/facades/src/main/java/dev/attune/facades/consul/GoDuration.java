package dev.attune.facades.consul;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations in Go's notation, such as {@code 1m30s}. */
final class GoDuration {
    private static final int LENGTH_MAX = 64;
    private static final Pattern PART = Pattern.compile("\\G([0-9]+\\.?[0-9]*|\\.[0-9]+)(ns|us|µs|ms|s|m|h)");
    private static final BigDecimal NANOS_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    private GoDuration() {}

    /** Returns the duration, limited to the longest that Go has. {@code field} names it in the error. */
    static Duration parse(String field, String text) {
        if (text.equals("0")) return Duration.ZERO;
        Matcher part = PART.matcher(text);
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (text.length() <= LENGTH_MAX && part.find()) {
            end = part.end();
            nanos = nanos.add(new BigDecimal(part.group(1))
                    .multiply(BigDecimal.valueOf(toUnit(part.group(2)).toNanos(1))));
        }
        if (end == 0 || end != text.length())
            throw ConsulReplies.invalid("Invalid " + field + " (expected: 10s, 5m, 500ms)");
        return Duration.ofNanos(nanos.min(NANOS_MAX).longValue());
    }

    private static TimeUnit toUnit(String suffix) {
        return switch (suffix) {
            case "ns" -> TimeUnit.NANOSECONDS;
            case "us", "µs" -> TimeUnit.MICROSECONDS;
            case "ms" -> TimeUnit.MILLISECONDS;
            case "s" -> TimeUnit.SECONDS;
            case "m" -> TimeUnit.MINUTES;
            default -> TimeUnit.HOURS;
        };
    }
}
