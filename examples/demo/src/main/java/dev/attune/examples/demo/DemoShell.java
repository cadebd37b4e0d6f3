package dev.attune.examples.demo;

import dev.attune.harness.process.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.function.BooleanSupplier;

/** Runs the real {@code attune} command against the demo's cluster, and prints each command with its output. */
final class DemoShell {
    private static final long POLL_MILLIS = 50;

    private final DemoWorld world;
    private final Transcript transcript;
    private final DemoTimeouts timeouts;

    DemoShell(DemoWorld world, Transcript transcript, DemoTimeouts timeouts) {
        this.world = world;
        this.transcript = transcript;
        this.timeouts = timeouts;
    }

    /** Runs a command that must succeed. */
    Output run(String... arguments) throws IOException, InterruptedException {
        return runExpecting(0, arguments);
    }

    /** Runs a command that must exit with this code. Meanwhile, instances that exit are started again. */
    Output runExpecting(int exitCode, String... arguments) throws IOException, InterruptedException {
        transcript.printCommand("attune", arguments);
        // In a restart that fails, an instance starts twice.
        long deadline = timeouts.deadlineNanos() + timeouts.now().toNanos();
        try (RunningProcess command = world.startCommand(arguments)) {
            int printed = 0;
            for (boolean running = true; running; ) {
                if (System.nanoTime() > deadline) throw new DemoFailure("the command timed out");
                for (ServiceInstance each : world.instances()) each.supervise();
                Thread.sleep(POLL_MILLIS);
                running = command.isAlive();
                String output = command.output();
                int end = running ? output.lastIndexOf('\n') + 1 : output.length();
                transcript.printOutput(output.substring(printed, end));
                printed = end;
            }
            if (command.exitCode() != exitCode)
                throw new DemoFailure("exit code: " + command.exitCode() + " (expected: " + exitCode + ")");
            return new Output(command.output());
        }
    }

    /** Shows a local file, and releases it under its name in an application. */
    void put(String application, String name, String content) throws IOException, InterruptedException {
        Files.writeString(world.folder().resolve(name), content);
        transcript.printCommand("cat", name);
        transcript.printOutput(content);
        run("put", application + "/" + name, "-f", name);
    }

    /** Waits for a condition, and fails with its description after the timeout. */
    void await(String description, BooleanSupplier condition) throws InterruptedException {
        long deadline = timeouts.deadlineNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) throw new DemoFailure("timed out waiting for " + description);
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** The standard output and standard error of a command. */
    record Output(String text) {
        void require(String expected) {
            if (!text.contains(expected)) throw new DemoFailure("the output lacks \"" + expected + "\"");
        }
    }
}
