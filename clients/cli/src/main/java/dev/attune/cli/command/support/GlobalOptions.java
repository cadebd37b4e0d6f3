package dev.attune.cli.command.support;

import dev.attune.cli.output.OutputFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that every command takes, before or after its name. Filled by picocli. */
public final class GlobalOptions {
    @Option(
            names = "--endpoints",
            scope = ScopeType.INHERIT,
            paramLabel = "URL[,URL…]",
            description = "The nodes' addresses.")
    public @Nullable String endpoints;

    @Option(
            names = "--context",
            scope = ScopeType.INHERIT,
            paramLabel = "CONTEXT",
            description = "Use the address and token of this context.")
    public @Nullable String context;

    @Option(
            names = "--token-file",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "Read the access token from this file.")
    public @Nullable Path tokenFile;

    @Option(
            names = "--ca",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "The PEM certificates to trust (default: Java's).")
    public @Nullable Path authority;

    @Option(
            names = "--timeout",
            scope = ScopeType.INHERIT,
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "How long to wait for a response (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds = 10;

    @Option(
            names = "--accept-warning",
            scope = ScopeType.INHERIT,
            paramLabel = "CODE[:KEY]",
            split = ",",
            description =
                    "Go on despite this refusal or warning, as in empty-content, or for one key or prefix: key-not-read:mail. Repeatable.")
    List<String> acceptedWarnings = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            scope = ScopeType.INHERIT,
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    OutputFormat output = OutputFormat.table;
}
