package dev.attune.cli.command.transfer;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that make {@code apply} poll its source. Filled by picocli. */
final class PollOptions {
    @Option(names = "--watch", description = "Keep running, and apply the source whenever it changes.")
    boolean watch;

    @Option(
            names = "--every",
            paramLabel = "TIME",
            description = "With --watch: how often to poll, as in 30s or 5m (default: 30s for Git, otherwise 10s).")
    @Nullable String every;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "With --watch: also poll on each request here, such as a Git webhook.")
    @Nullable String listen;

    void requireConsistent() {
        if (!watch && (every != null || listen != null))
            throw new IllegalArgumentException("--every and --listen need --watch");
    }
}
