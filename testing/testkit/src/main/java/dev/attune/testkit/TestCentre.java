package dev.attune.testkit;

import dev.attune.testkit.internal.ServerRuntime;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An earlier name, kept for existing applications.
 *
 * @deprecated Use {@link TestServer}.
 */
@Deprecated
public final class TestCentre extends TestServer {
    TestCentre(Path directory, ServerRuntime.Node node, int level) {
        super(directory, node, level);
    }

    /** Calls {@link TestServer#start}. */
    public static TestCentre start() throws IOException, InterruptedException {
        return (TestCentre) TestServer.start();
    }
}
