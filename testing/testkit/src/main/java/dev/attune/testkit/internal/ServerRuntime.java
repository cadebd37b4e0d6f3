package dev.attune.testkit.internal;

import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The testkit's access to the server's code, which may have its own class loader. Only types of the JDK, the model and
 * this package can pass through it. Tests call it on any thread, and its methods block.
 */
public interface ServerRuntime {

    /** Starts a node and waits until it is ready. */
    Node start(Path directory) throws IOException, InterruptedException;

    /** Parses a file. Returns null if its format has no keys. */
    @Nullable Map<String, String> readKeys(String file, Bytes text);

    /** Returns the content of a file with a key set. */
    Bytes setKey(String file, Bytes text, String key, String value);

    /** Returns the content of a file without a key. */
    Bytes removeKey(String file, Bytes text, String key);

    /** Returns the content of a flag file, which may be empty, in which a flag has one value for all users. */
    Bytes setFlag(Bytes text, String flag, Object value);

    /** A running node. */
    interface Node extends Closeable {
        /** Returns the address for clients, as {@code host:port}. */
        String endpoint();

        /** Returns an administrator token. */
        String token();

        /** Publishes a file although that is an evident accident, and returns the release number. */
        long putAcceptingAccidents(Coordinate file, Bytes text) throws IOException;

        /** Returns what the instances of the file's application have reported about a release. */
        Progress readProgress(Coordinate file, long release) throws IOException;
    }

    /** The number of instances that get a release, how many have applied it, and why others could not. */
    record Progress(int instances, int applied, List<String> failures) {
        public Progress {
            failures = List.copyOf(failures);
        }
    }
}
