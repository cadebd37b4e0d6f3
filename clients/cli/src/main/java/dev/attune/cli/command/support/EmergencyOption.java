package dev.attune.cli.command.support;

import dev.attune.cli.api.ApiPath;
import picocli.CommandLine.Option;

/** The {@code --emergency} option of the commands that release. Filled by picocli. */
public final class EmergencyOption {
    @Option(
            names = "--emergency",
            description =
                    "Release past approvals, freezes and hung instances, and stop a rollout of the same keys. Needs -m and the permission emergency. Audited and announced.")
    private boolean emergency;

    public boolean isGiven() {
        return emergency;
    }

    /** Returns the path with the query parameter, if the option is given. */
    public ApiPath addTo(ApiPath path) {
        return path.flag("emergency", emergency);
    }
}
