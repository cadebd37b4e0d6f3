package dev.attune.cli.command.support;

import dev.attune.cli.api.ApiPath;
import picocli.CommandLine.Option;

/** The {@code --intended} option of the commands that write. Filled by picocli. */
public final class IntendedOption {
    @Option(
            names = "--intended",
            description =
                    "The effect is intended, as with a maintenance page: no canary, and no undo or alarm for 503 and 4xx responses, redirects, slowness or unreadiness.")
    private boolean intended;

    public boolean isGiven() {
        return intended;
    }

    /** Returns the path with the query parameter, if the option is given. */
    public ApiPath addTo(ApiPath path) {
        return path.flag("intended", intended);
    }
}
