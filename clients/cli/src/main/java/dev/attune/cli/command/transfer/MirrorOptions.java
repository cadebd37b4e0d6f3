package dev.attune.cli.command.transfer;

import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.InputReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for reading a running Nacos server, Apollo portal or Spring Cloud Config server. Filled by picocli. */
final class MirrorOptions {
    @Option(
            names = "--credential-file",
            paramLabel = "FILE",
            description = "Nacos, Spring: USER:PASSWORD. Apollo: a management API token.")
    @Nullable Path credential;

    @Option(
            names = "--verify",
            description =
                    "Nacos, Apollo, Spring: only compare what each application gets from both servers. Exits with 10 if anything differs.")
    boolean verify;

    @Option(
            names = "--public-owner",
            paramLabel = "NAMESPACE=APP",
            description = "Apollo: the app that owns a public namespace. Repeatable.")
    Map<String, String> owners = new LinkedHashMap<>();

    @Option(
            names = "--config-service",
            paramLabel = "URL",
            description =
                    "Apollo, Spring: the config server that --verify queries (default: derive its responses from the source).")
    @Nullable String configService;

    boolean isGiven() {
        return credential != null || verify || !owners.isEmpty() || configService != null;
    }

    /** Returns the content of the credential file; empty if there is none. */
    String readCredential(CommandContext context) throws IOException {
        String secret = credential == null
                ? ""
                : InputReader.readCredential("--credential-file", credential.toString(), context);
        if (secret.chars().anyMatch(Character::isISOControl))
            throw new IllegalArgumentException(
                    "--credential-file: several lines or control characters (expected: one line)");
        return secret;
    }
}
