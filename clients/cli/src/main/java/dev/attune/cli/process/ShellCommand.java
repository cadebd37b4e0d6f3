package dev.attune.cli.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A check, reload or health command of the operator, run by {@code /bin/sh}.
 *
 * @param role names the command in messages, for example {@code check}
 * @param script null if the operator gave none; the command then always succeeds
 * @param log receives the output of a command that failed
 */
public record ShellCommand(String role, @Nullable String script, Duration timeout, Consumer<String> log) {
    private static final int OUTPUT_BYTES_MAX = 4_096;
    private static final int REASON_LINES_MAX = 3;
    private static final long RETRY_MILLIS = 250;
    private static final Pattern STACK_FRAME = Pattern.compile("\\s+at \\S.*");

    /** Adds variables to the environment of a child process and removes the credentials of this command. */
    static void setEnvironment(ProcessBuilder builder, Map<String, String> variables) {
        builder.environment().keySet().removeAll(Set.of("ATTUNE_TOKEN", "ATTUNE_TOKEN_FILE"));
        // The launcher has kept these from this JVM.
        for (String name : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            String original = builder.environment().remove("ATTUNE_PROGRAM_" + name);
            if (original != null) builder.environment().put(name, original);
        }
        builder.environment().putAll(variables);
    }

    /** Returns whether the operator gave a command. */
    public boolean isGiven() {
        return script != null;
    }

    /** Runs the command once. Returns why it failed; empty if it exited with code 0. */
    public Optional<String> run(Path directory, Map<String, String> variables) {
        return run(List.of(), directory, variables, false);
    }

    /** Runs the command once, as the arguments of {@code wrapper}. */
    public Optional<String> runInside(List<String> wrapper, Path directory, Map<String, String> variables) {
        return run(wrapper, directory, variables, false);
    }

    /** Runs the command until it succeeds or the timeout has passed. Returns the last failure. */
    public Optional<String> runUntilSuccess(Path directory, Map<String, String> variables) {
        return run(List.of(), directory, variables, true);
    }

    private Optional<String> run(List<String> wrapper, Path directory, Map<String, String> variables, boolean retry) {
        if (script == null) return Optional.empty();
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of("/bin/sh", "-c", script));
        var builder = new ProcessBuilder().directory(directory.toFile());
        setEnvironment(builder, variables);
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            Optional<Failure> failure = attempt(builder, command, timeout.toNanos());
            while (retry
                    && failure.isPresent()
                    && deadline - System.nanoTime() > TimeUnit.MILLISECONDS.toNanos(2 * RETRY_MILLIS)) {
                Thread.sleep(RETRY_MILLIS);
                failure = attempt(builder, command, deadline - System.nanoTime());
            }
            return failure.map(this::describe);
        } catch (IOException e) {
            return Optional.of("the " + role + " command could not be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the " + role + " command was interrupted");
        }
    }

    /** Returns only the output from a failure of {@link #run}, if it has any. */
    public static String stripCause(String failure) {
        return failure.replaceFirst("^the \\w+ command exited with code \\d+: ", "");
    }

    /** Returns whether a failure of {@link #run} says that SIGTERM has ended the command. */
    public static boolean isTerminated(String failure) {
        return failure.matches("(?s)the \\w+ command exited with code 143\\b.*");
    }

    private record Failure(String cause, String output) {}

    private Optional<Failure> attempt(ProcessBuilder builder, List<String> command, long timeoutNanos)
            throws IOException, InterruptedException {
        // A pipe would break for a service that the command starts and that outlives it.
        Path output = Files.createTempFile("attune-" + role, ".log");
        try {
            builder.command(command).redirectErrorStream(true).redirectOutput(output.toFile());
            ProcessGroup group = ProcessGroup.start(builder, true);
            Process process = group.leader();
            process.getOutputStream().close();
            boolean exited = process.waitFor(timeoutNanos, TimeUnit.NANOSECONDS);
            if (!exited) group.stop(Duration.ZERO);
            if (exited && process.exitValue() == 0) return Optional.empty();
            String cause = exited
                    ? "exited with code " + process.exitValue()
                    : "timed out after " + timeout.toSeconds() + " s";
            return Optional.of(new Failure(cause, readEnd(output)));
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private static String readEnd(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - OUTPUT_BYTES_MAX));
            return new String(in.readNBytes(OUTPUT_BYTES_MAX), StandardCharsets.UTF_8).strip();
        }
    }

    private String describe(Failure failure) {
        String reason = "the " + role + " command " + failure.cause;
        List<String> lines =
                failure.output.lines().filter(each -> !each.isBlank()).toList();
        if (lines.size() > REASON_LINES_MAX) log.accept(failure.output);
        if (lines.isEmpty()) return reason;
        lines = removeStackTrace(lines);
        return reason + ": "
                + String.join(" | ", lines.subList(Math.max(0, lines.size() - REASON_LINES_MAX), lines.size()));
    }

    /** Node.js and Java print an error's message before its stack trace. Node.js first quotes the source, with a caret below it. */
    private static List<String> removeStackTrace(List<String> lines) {
        int start = 0;
        for (int i = 1; i < lines.size(); i++) {
            if (i > start && STACK_FRAME.matcher(lines.get(i)).matches()) return lines.subList(start, i);
            if (lines.get(i).matches("\\s*\\^+")) start = i + 1;
        }
        return lines;
    }
}
