package dev.attune.cli.mirror;

import dev.attune.cli.migration.SourceFiles;
import java.io.IOException;
import java.util.List;

/** A running config server of another kind, read through its own API. Not thread-safe. */
public interface SourceServer {
    /** Returns the released files in the layout of the server's own export. Fails if the listing is incomplete. */
    SourceFiles read() throws IOException, InterruptedException;

    /** Asks for one path of an earlier {@link #read}, and returns whether the server says that it does not exist. */
    boolean isGone(String path) throws IOException, InterruptedException;

    /** Returns what the server gives its clients, for the applications of the last {@link #read}. */
    List<ServedFile> readAsClients() throws IOException, InterruptedException;
}
