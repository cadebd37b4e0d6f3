package dev.attune.e2e.cluster;

import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Makes every fsync of a running process fail with EIO, using strace, until it is closed. */
public final class FailingSync implements AutoCloseable {
    private static final String CALLS = "fdatasync,fsync,msync,sync_file_range";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final RunningProcess strace;

    private FailingSync(RunningProcess strace) {
        this.strace = strace;
    }

    /**
     * Attaches to the server and returns once strace is attached.
     *
     * @param only the files whose fsyncs fail; none means all
     */
    public static FailingSync attach(ServerProcess server, Path... only) throws IOException, InterruptedException {
        ProcessLauncher launcher = ProcessLauncher.of("strace", "-f", "-p", Long.toString(server.pid()))
                .arguments("-e", "trace=" + CALLS, "-e", "inject=" + CALLS + ":error=EIO");
        for (Path file : only) launcher.arguments("-P", file.toRealPath().toString());
        RunningProcess strace = launcher.start();
        strace.awaitLine("attached", TIMEOUT);
        return new FailingSync(strace);
    }

    @Override
    public void close() {
        try {
            strace.stop(TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
