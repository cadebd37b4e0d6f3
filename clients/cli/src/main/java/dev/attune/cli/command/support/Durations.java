package dev.attune.cli.command.support;

import dev.attune.model.text.DurationText;

/** Reads the durations of options, such as {@code 30s}, {@code 1h30m} and {@code 1d}. */
public final class Durations {
    private static final int DAYS_MAX = 100_000;

    private Durations() {}

    /** Returns the duration in seconds. */
    public static long seconds(String option, String text) {
        return DurationText.parse(text, "s", "m", "h", "d")
                .filter(duration -> duration.toNanosPart() == 0 && duration.toDays() < DAYS_MAX)
                .orElseThrow(() ->
                        new IllegalArgumentException(option + ": " + text + " (expected: as in 90s, 10m, 2h or 1d)"))
                .toSeconds();
    }
}
