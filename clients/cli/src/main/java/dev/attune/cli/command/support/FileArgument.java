package dev.attune.cli.command.support;

import dev.attune.model.config.Coordinate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The file argument of a command. Filled by picocli. */
public final class FileArgument {
    @Parameters(
            index = "0",
            paramLabel = "ENV/APP[/OVERLAY]/FILE",
            description = "The file, for example prod/orders/application.yaml.")
    public String address = "";

    @Option(names = "--overlay", paramLabel = "NAME", description = "The overlay of the file (default: default).")
    public @Nullable String cluster;

    public Coordinate file() {
        return FileAddress.parse(address, cluster);
    }
}
