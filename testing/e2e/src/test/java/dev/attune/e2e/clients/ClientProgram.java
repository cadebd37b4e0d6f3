package dev.attune.e2e.clients;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A program that uses the client of another centre as it is published: one source file below {@code src/test/clients}, in a
 * JVM of its own, on the class path of that client and nothing else.
 */
public final class ClientProgram implements AutoCloseable {
    private static final Path SOURCES = Path.of("src", "test", "clients");

    private final RunningProcess process;
    private int read;

    private ClientProgram(RunningProcess process) {
        this.process = process;
    }

    /**
     * @param directory where it runs and its output is kept
     * @param source below {@code src/test/clients}
     * @param options of its JVM
     */
    public static ClientProgram start(
            Path directory, String source, String classPath, List<String> options, String... arguments)
            throws IOException {
        List<String> jvm = ProcessLauncher.fastStart(128);
        jvm.add("-Duser.home=" + directory);
        jvm.addAll(options);
        return new ClientProgram(ProcessLauncher.java(
                        jvm, classPath, SOURCES.resolve(source).toAbsolutePath().toString())
                .arguments(arguments)
                .in(directory)
                .output(Files.createTempFile(directory, "client", ".txt"))
                .start());
    }

    /** Writes a line to its input. */
    public void say(String line) throws IOException {
        process.send(line);
    }

    /** Waits for a line that begins with this, behind what was awaited before; returns it. */
    public String line(String beginning, Duration most) throws IOException, InterruptedException, TimeoutException {
        await(beginning, most);
        int from = read - beginning.length();
        await("\n", most);
        return process.output().substring(from, read - 1);
    }

    /** Waits until it has written this, behind what was awaited before. */
    void await(String text, Duration most) throws IOException, InterruptedException, TimeoutException {
        long until = System.nanoTime() + most.toNanos();
        while (true) {
            boolean over = !process.isAlive();
            String all = process.output();
            int at = all.indexOf(text, read);
            if (at >= 0) {
                read = at + text.length();
                return;
            }
            if (over || System.nanoTime() > until)
                throw new TimeoutException("\"" + text + "\" did not come; its output:\n" + all);
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    @Override
    public void close() {
        process.kill();
    }
}
