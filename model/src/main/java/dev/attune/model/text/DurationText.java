package dev.attune.model.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations as Go and Prometheus write them, such as {@code 1m30s}. Internal: public only for Attune's own modules. */
public final class DurationText {
    private static final int LENGTH_MAX = 64;
    private static final Pattern PART = Pattern.compile("\\G([0-9]+\\.?[0-9]*|\\.[0-9]+)([a-zµ]*)");
    private static final List<String> UNITS = List.of("ns", "us", "µs", "ms", "s", "", "m", "h", "d", "w", "y");
    private static final double[] UNIT_NANOS = {1, 1e3, 1e3, 1e6, 1e9, 1e9, 60e9, 3600e9, 86400e9, 604800e9, 31536000e9
    };

    private DurationText() {}

    /**
     * Returns the duration, limited to 292 years; empty if the text is not one.
     *
     * @param units the allowed ones of ns, us, µs, ms, s, m, h, d, w and y. The empty unit means seconds
     */
    public static Optional<Duration> parse(String text, String... units) {
        Matcher part = PART.matcher(text);
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (text.length() <= LENGTH_MAX && part.find() && List.of(units).contains(part.group(2))) {
            end = part.end();
            BigDecimal unit = BigDecimal.valueOf(UNIT_NANOS[UNITS.indexOf(part.group(2))]);
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(unit));
        }
        if (end == 0 || end < text.length()) return Optional.empty();
        return Optional.of(
                Duration.ofNanos(nanos.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue()));
    }
}
