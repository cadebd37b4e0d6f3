package dev.attune.cli.command.support;

/** Parses durations such as {@code 30s}, {@code 2m}, {@code 1h} and {@code 1d}. */
public final class Durations {
    private static final int DIGITS_MAX = 6;

    private Durations() {}

    /** Returns the duration in seconds. */
    public static long seconds(String option, String text) {
        int digits = 0;
        while (digits < text.length() && text.charAt(digits) >= '0' && text.charAt(digits) <= '9') digits++;
        long unit = switch (text.substring(digits)) {
            case "s" -> 1L;
            case "m" -> 60L;
            case "h" -> 3_600L;
            case "d" -> 86_400L;
            default -> 0L;
        };
        if (unit == 0 || digits == 0 || digits > DIGITS_MAX)
            throw new IllegalArgumentException(option + ": " + text + " (expected: as in 90s, 10m, 2h or 1d)");
        return Long.parseLong(text.substring(0, digits)) * unit;
    }
}
