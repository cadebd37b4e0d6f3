package dev.attune.cli.command.instances;

import dev.attune.cli.output.Terminal;
import dev.attune.cli.process.ShellCommand;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The commands with which {@code agent} and {@code exec} verify a release. Filled by picocli. */
final class VerificationOptions {
    @Option(
            names = "--check",
            paramLabel = "COMMAND",
            description = "Shell command that validates a release before use. Exit code 0 accepts it.")
    @Nullable String check;

    @Option(
            names = "--health",
            paramLabel = "COMMAND",
            description = "Shell command that must succeed after a change. It is retried until the timeout.")
    @Nullable String health;

    @Option(
            names = "--command-timeout",
            paramLabel = "SECONDS",
            description = "The timeout of each shell command (default: 10, or 20 for an agent with --preset).")
    @Nullable Integer timeoutSeconds;

    Duration timeout() {
        if (timeoutSeconds == null) return Duration.ofSeconds(10);
        if (timeoutSeconds < 1)
            throw new IllegalArgumentException(
                    "--command-timeout: " + timeoutSeconds + " (expected: 1 or more seconds)");
        return Duration.ofSeconds(timeoutSeconds);
    }

    ShellCommand command(String role, @Nullable String script, Terminal terminal) {
        return new ShellCommand(role, script, timeout(), terminal::say);
    }
}
