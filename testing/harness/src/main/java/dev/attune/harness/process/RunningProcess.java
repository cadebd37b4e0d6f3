package dev.attune.harness.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A process started by {@link ProcessLauncher}. Closing it kills the process and its descendants. A wait that fails
 * throws an {@link IOException} with the last lines of output. Thread-safe, but each line is read only once.
 */
public final class RunningProcess implements AutoCloseable {
    private static final int LAST_LINES = 30;
    private static final long POLL_MILLIS = 10;
    private static final long KILL_TIMEOUT_SECONDS = 60;
    private static final Set<RunningProcess> OPEN = ConcurrentHashMap.newKeySet();

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> OPEN.forEach(RunningProcess::kill), "kill-children"));
        } catch (IllegalStateException e) {
            // The first process is started by a shutdown hook, which has to wait for it.
        }
    }

    private final String command;
    private final Process process;
    private final OutputFile output;
    private final @Nullable OutputFile errors;

    private RunningProcess(String command, Process process, OutputFile output, @Nullable OutputFile errors) {
        this.command = command;
        this.process = process;
        this.output = output;
        this.errors = errors;
    }

    static RunningProcess register(String command, Process process, OutputFile output, @Nullable OutputFile errors) {
        RunningProcess running = new RunningProcess(command, process, output, errors);
        OPEN.add(running);
        return running;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the exit code. The process must have exited. */
    public int exitCode() {
        return process.exitValue();
    }

    /** Returns the output so far. */
    public String output() throws IOException {
        return output.text();
    }

    /** Returns the standard error so far, or an empty string if it is part of {@link #output}. */
    public String errors() throws IOException {
        return errors == null ? "" : errors.text();
    }

    /** Writes a line to the standard input. */
    public void send(String line) throws IOException {
        OutputStream in = process.getOutputStream();
        in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        in.flush();
    }

    /** Waits for the next line of output that has not been read yet. */
    public String nextLine(Duration timeout) throws IOException, InterruptedException {
        return awaitLine("a line", line -> true, timeout);
    }

    /** Skips lines of output until one contains the text, and returns that line. */
    public String awaitLine(String text, Duration timeout) throws IOException, InterruptedException {
        return awaitLine("\"" + text + "\"", line -> line.contains(text), timeout);
    }

    /** Skips lines of output until one starts with the prefix, and returns the rest of that line. */
    public String awaitValue(String prefix, Duration timeout) throws IOException, InterruptedException {
        return awaitLine("\"" + prefix + "\"", line -> line.startsWith(prefix), timeout)
                .substring(prefix.length());
    }

    private String awaitLine(String expected, Predicate<String> matches, Duration timeout)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            // Checked before reading, so that the last lines of a process are not missed.
            boolean exited = !isAlive();
            for (Optional<String> line = output.pollLine(); line.isPresent(); line = output.pollLine())
                if (matches.test(line.get())) return line.get();
            if (exited) throw failure("exited with code " + exitCode() + " before it printed " + expected);
            if (System.nanoTime() - deadline > 0) throw failure("did not print " + expected + " within " + timeout);
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Passes every line of output to the listener, on a daemon thread, until the process exits. */
    public void forEachLine(Consumer<String> listener) {
        Thread reader = new Thread(
                () -> {
                    try {
                        while (true) listener.accept(nextLine(Duration.ofDays(365)));
                    } catch (IOException | InterruptedException e) {
                        // The process has exited, and all its lines have been passed on.
                    }
                },
                "output-" + pid());
        reader.setDaemon(true);
        reader.start();
    }

    /** Waits until the process exits and returns its exit code. */
    public int awaitExit(Duration timeout) throws IOException, InterruptedException {
        if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS))
            throw failure("did not exit within " + timeout);
        return exitCode();
    }

    /** Sends a signal, such as {@code HUP}, {@code STOP} or {@code CONT}, to the process but not its descendants. */
    public void signal(String name) throws IOException, InterruptedException {
        // The shell has kill built in; the separate program is not installed everywhere.
        SystemCommands.run("/bin/sh", "-c", "kill -s " + name + " " + pid());
    }

    /** Sends SIGTERM and waits for the process to exit. Then, or after the timeout, kills whatever is left. */
    public void stop(Duration timeout) throws InterruptedException {
        List<ProcessHandle> descendants = process.descendants().toList();
        try {
            process.destroy();
            process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            kill();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Sends SIGKILL to the process and its descendants, and waits until the process is gone. */
    public void kill() {
        // Listed first: they are no longer descendants once their parent has died.
        List<ProcessHandle> descendants = isAlive() ? process.descendants().toList() : List.of();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        try {
            process.waitFor(KILL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        OPEN.remove(this);
    }

    /** Waits for more lines of output, kills the process, and returns the last complete line that it printed. */
    public String killAfterLines(int count, Duration timeout) throws IOException, InterruptedException {
        String last = "";
        for (int i = 0; i < count; i++) last = nextLine(timeout);
        kill();
        for (Optional<String> line = output.pollLine(); line.isPresent(); line = output.pollLine()) last = line.get();
        return last;
    }

    /** Returns the last lines of the output and of the standard error, for the message of a failure. */
    public String lastLines() {
        try {
            return (lastLines(output()) + "\n" + lastLines(errors())).strip();
        } catch (IOException e) {
            return "(the output cannot be read: " + e + ")";
        }
    }

    private static String lastLines(String text) {
        List<String> lines = text.lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }

    private IOException failure(String problem) {
        return new IOException(command + " " + problem + ". Its output ends with:\n" + lastLines());
    }

    @Override
    public void close() {
        kill();
    }
}
