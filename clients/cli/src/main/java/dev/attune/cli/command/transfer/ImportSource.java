package dev.attune.cli.command.transfer;

import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.repository.GitRemote;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@link SourceOptions} and the name under which the server tracks the source. */
final class ImportSource extends SourceOptions {
    @Option(
            names = "--source",
            paramLabel = "NAME",
            description = "The server's name for this source (default: from its location).")
    @Nullable String name;

    /** Returns the routes of the source at a location. */
    SourceClient connect(CommandContext context, String environment, String location) {
        return new SourceClient(context.client(), environment, name == null ? SourceClient.nameFor(location) : name);
    }

    /** Returns the location of a folder or zip file. All checkouts of a git repository have the same location. */
    static String locate(Path path) throws IOException {
        Path real = path.toRealPath();
        return GitRemote.identifyCheckout(real).orElse(real.toString().replace('\\', '/'));
    }
}
