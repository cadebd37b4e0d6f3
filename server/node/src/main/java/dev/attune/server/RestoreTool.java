package dev.attune.server;

import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.server.node.Restore;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.spi.ToolProvider;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Restores a data directory from a backup without starting a node. The {@code attune} command looks it up by name, so
 * it need not depend on the server.
 */
public final class RestoreTool implements ToolProvider {
    public static final String NAME = "attune-restore";

    private static final int EXIT_REFUSED = 2;

    @Override
    public String name() {
        return NAME;
    }

    /** Exits 0 when the directory is ready, 2 when the backup or the directory is refused. */
    @Override
    public int run(PrintWriter out, PrintWriter err, String... arguments) {
        new LogSettings().install();
        return new CommandLine(new Arguments(out, err)).setOut(out).setErr(err).execute(arguments);
    }

    @Command(name = NAME, description = "Create the data directory of a node from a backup.")
    private static final class Arguments implements Callable<Integer> {
        private final PrintWriter out;
        private final PrintWriter err;

        @Parameters(index = "0", paramLabel = "FILE")
        private Path file = Path.of("");

        @Option(names = "--data-dir", defaultValue = "attune-data")
        private Path dataDirectory = Path.of("attune-data");

        @Option(names = "--id", defaultValue = "n1")
        private String id = "n1";

        @Option(names = "--peers", split = ",")
        private List<String> peers = new ArrayList<>();

        @Option(names = "--consensus", defaultValue = "raft")
        private String consensus = "raft";

        @Option(names = "--restore-hold")
        private boolean hold;

        @Option(names = "--restore-keys")
        private @Nullable Path keyFile;

        @Option(names = "--restore-without-keys")
        private boolean withoutKeys;

        Arguments(PrintWriter out, PrintWriter err) {
            this.out = out;
            this.err = err;
        }

        @Override
        public Integer call() {
            try {
                NodeOptions options = NodeOptions.single(new MemberId(id), dataDirectory, 0, 0)
                        .withPeers(ServerSettings.members(peers))
                        .withEngine(Engine.named(consensus));
                printResult(Restore.into(options, file, new Restore.Choices(hold, keyFile, withoutKeys)));
                return 0;
            } catch (AttuneException | IllegalArgumentException | IOException e) {
                err.println("attune: " + e.getMessage());
                err.flush();
                return EXIT_REFUSED;
            }
        }

        private void printResult(Restore.Restored restored) {
            out.println(restored.describe() + " into " + dataDirectory);

            out.println("The directory uses the consensus engine " + consensus + ", as set by --consensus.");
            if (!peers.isEmpty()) out.println("Do the same for every other member, with the same file and --peers.");
            out.println("Next: attune server --data-dir " + dataDirectory + " --id " + id
                    + (peers.isEmpty() ? "" : " --peers " + String.join(",", peers))
                    + (consensus.equals("raft") ? "" : " --consensus " + consensus));
            out.flush();
        }
    }
}
