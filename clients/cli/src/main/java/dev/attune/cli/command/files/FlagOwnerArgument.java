package dev.attune.cli.command.files;

import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import picocli.CommandLine.Parameters;

/** The first argument of the flag commands. Filled by picocli. */
final class FlagOwnerArgument {
    @Parameters(
            index = "0",
            paramLabel = "ENV[/APP]",
            description = "The application's own flags, or without APP the shared flags of the environment.")
    String address = "";

    Coordinate file() {
        String[] parts = address.split("/");
        if (parts.length == 0 || parts.length > 3 || (parts.length == 3 && !parts[2].equals(FlagSources.FILE)))
            throw new IllegalArgumentException("flags: " + address + " (expected: env or env/app)");
        return new Coordinate(
                parts[0],
                parts.length == 1 ? FlagSources.SHARED_APPLICATION : parts[1],
                Coordinate.DEFAULT_CLUSTER,
                FlagSources.FILE);
    }
}
