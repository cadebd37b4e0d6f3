package dev.attune.cli.command.tuning;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the trials that measure a tuning profile. */
final class TrialOptions {
    @Option(names = "--cohort", paramLabel = "N", description = "First try other values on N instances.")
    int cohort;

    @Option(
            names = "--levels",
            paramLabel = "N",
            description = "Try N values across the range (default: ${DEFAULT-VALUE}).")
    int levels = 5;

    @Option(names = "--value", paramLabel = "NUMBER", description = "Try this value, in place of --levels. Repeatable.")
    List<Double> values = new ArrayList<>();

    @Option(
            names = "--windows",
            paramLabel = "N",
            description = "Measure each value for N evaluations (ticks) of the policy (default: ${DEFAULT-VALUE}).")
    int windows = 10;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the random order in which values are tried.")
    @Nullable Long seed;
}
