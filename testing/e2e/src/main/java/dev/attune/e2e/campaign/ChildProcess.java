package dev.attune.e2e.campaign;

import dev.attune.harness.process.FileTrees;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs a chaos test in a child process. If either process exits, everything that the test started is killed. The child
 * detects the exit of its parent by the end of its standard input.
 */
final class ChildProcess {
    private static final int INTERRUPTED = 130;

    private ChildProcess() {}

    /**
     * Runs the inner process and returns its exit code.
     *
     * @param leftovers a directory to delete when the process has exited
     */
    static int run(List<String> command, Path leftovers) throws IOException, InterruptedException {
        RunningProcess inner =
                ProcessLauncher.of(command).inheritOutput().inheritSignals().start();
        Thread interrupted = new Thread(() -> end(inner, leftovers), "end");
        Runtime.getRuntime().addShutdownHook(interrupted);
        int code = inner.awaitExit(Duration.ofDays(365));
        try {
            Runtime.getRuntime().removeShutdownHook(interrupted);
        } catch (IllegalStateException e) {
            // The JVM is shutting down, so the hook cleans up.
            return INTERRUPTED;
        }
        end(inner, leftovers);
        return code;
    }

    private static void end(RunningProcess inner, Path leftovers) {
        try {
            inner.kill();
            FileTrees.delete(leftovers);
        } catch (IOException e) {
            System.err.println("campaign: " + leftovers + " is left: " + e.getMessage());
        }
    }

    /** Within the inner process: ends it with the outer one, and every process that it started with it. */
    static void endWithOuter() {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly), "nodes"));
        Thread thread = new Thread(
                () -> {
                    awaitEnd(System.in);
                    System.exit(INTERRUPTED);
                },
                "outer");
        thread.setDaemon(true);
        thread.start();
    }

    private static void awaitEnd(InputStream input) {
        try {
            long unused = input.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // That is an end, too.
        }
    }
}
