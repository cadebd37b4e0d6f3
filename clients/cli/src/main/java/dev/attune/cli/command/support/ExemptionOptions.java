package dev.attune.cli.command.support;

import dev.attune.cli.api.ApiPath;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which a command that writes a content skips a safety rule. Filled by picocli. */
public final class ExemptionOptions {
    @Option(
            names = "--plaintext",
            description = "Keep values without {secret} in plaintext, even credentials and former secrets.")
    private boolean plaintext;

    @Mixin
    private EmergencyOption emergency = new EmergencyOption();

    /** Returns the path with the query parameters of the given options. */
    public ApiPath addTo(ApiPath path) {
        return emergency.addTo(path.flag("plaintext", plaintext));
    }
}
