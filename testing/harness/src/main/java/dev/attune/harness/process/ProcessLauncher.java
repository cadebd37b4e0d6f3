package dev.attune.harness.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Starts a program or a JVM as a child process. Not thread-safe.
 *
 * <p>By default, output goes to a file, so a process never blocks on a full pipe and its reader never blocks on a process that
 * hangs. The child gets default signal handling, even if this JVM runs under {@code nohup}. Children that are still
 * running when this JVM exits are killed.
 */
public final class ProcessLauncher {
    /** JVM options for a short-lived process: it starts fast and leaves the cores to others. */
    public static final List<String> FAST_START =
            List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=128m", "-Dfile.encoding=UTF-8");

    private static final List<String> DEFAULT_SIGNALS = findSignalReset();

    private final List<String> command;
    private final Map<String, String> environment = new HashMap<>();
    private boolean inheritEnvironment = true;
    private boolean inheritOutput;
    private boolean inheritSignals;
    private @Nullable Path directory;
    private @Nullable Path output;
    private @Nullable Path errors;
    private String input = "";
    private Duration timeout = Duration.ofMinutes(2);

    private ProcessLauncher(List<String> command) {
        this.command = new ArrayList<>(command);
    }

    /** Returns a launcher for a program and its arguments. */
    public static ProcessLauncher of(String... command) {
        return of(List.of(command));
    }

    /** Returns a launcher for a program and its arguments. */
    public static ProcessLauncher of(List<String> command) {
        return new ProcessLauncher(command);
    }

    /** Returns a launcher for a main class or source file, on the JDK of this process. */
    public static ProcessLauncher java(List<String> jvmOptions, String classPath, String main) {
        return of(jdkTool("java")).arguments(jvmOptions).arguments("-cp", classPath, main);
    }

    /** Returns a launcher for a main class on the class path of this process, with {@link #FAST_START}. */
    public static ProcessLauncher java(Class<?> main, int heapMegabytes) {
        return java(fastStart(heapMegabytes), System.getProperty("java.class.path"), main.getName());
    }

    /** Returns a modifiable list of {@link #FAST_START} and a heap limit. */
    public static List<String> fastStart(int heapMegabytes) {
        List<String> options = new ArrayList<>(FAST_START);
        options.add("-Xmx" + heapMegabytes + "m");
        return options;
    }

    /** Returns the path of a program of this JDK, such as {@code keytool}. */
    public static String jdkTool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /** Appends arguments. */
    public ProcessLauncher arguments(String... arguments) {
        return arguments(List.of(arguments));
    }

    /** Appends arguments. */
    public ProcessLauncher arguments(List<String> arguments) {
        command.addAll(arguments);
        return this;
    }

    /** Sets the working directory. */
    public ProcessLauncher in(Path workingDirectory) {
        directory = workingDirectory;
        return this;
    }

    /** Adds an environment variable. */
    public ProcessLauncher environment(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /** Adds environment variables. */
    public ProcessLauncher environment(Map<String, String> variables) {
        environment.putAll(variables);
        return this;
    }

    /** Passes on only {@code PATH} from the environment of this process. */
    public ProcessLauncher cleanEnvironment() {
        inheritEnvironment = false;
        return this;
    }

    /** Appends the output to a file, with the standard error unless {@link #errors} is set. The default is a temporary file. */
    public ProcessLauncher output(Path file) {
        output = file;
        return this;
    }

    /** Appends the standard error to a separate file. */
    public ProcessLauncher errors(Path file) {
        errors = file;
        return this;
    }

    /** Sends the output and the standard error to those of this JVM. The caller cannot read them. */
    public ProcessLauncher inheritOutput() {
        inheritOutput = true;
        return this;
    }

    /** Keeps the signal handling of this JVM. Use it to measure startup time, because resetting the signals runs another program. */
    public ProcessLauncher inheritSignals() {
        inheritSignals = true;
        return this;
    }

    /** Sets the standard input for {@link #run}. The default is empty. */
    public ProcessLauncher input(String text) {
        input = text;
        return this;
    }

    /** Sets how long {@link #run} waits. The default is two minutes. */
    public ProcessLauncher timeout(Duration limit) {
        timeout = limit;
        return this;
    }

    /** Starts the process. Its standard input stays open for {@link RunningProcess#send}. */
    public RunningProcess start() throws IOException {
        Path out = output == null ? temporaryFile() : output;
        return start(Redirect.PIPE, out, errors == null ? out : errors);
    }

    /** Runs the process to its end. After the timeout, kills it with its descendants and throws. */
    public ProcessResult run() throws IOException, InterruptedException {
        Path scratch = Files.createTempDirectory("attune-process");
        try {
            Path in = Files.writeString(scratch.resolve("in"), input);
            Path out = output == null ? scratch.resolve("out") : output;
            Path err = errors != null ? errors : output != null ? output : scratch.resolve("err");
            try (RunningProcess process = start(Redirect.from(in.toFile()), out, err)) {
                return new ProcessResult(process.awaitExit(timeout), process.output(), process.errors());
            }
        } finally {
            FileTrees.delete(scratch);
        }
    }

    /** Runs the process and returns its standard output. Throws, with all output, unless the exit code is 0. */
    public String runOrFail() throws IOException, InterruptedException {
        ProcessResult result = run();
        if (result.code() == 0) return result.out();
        throw new IOException(describe() + " exited with code " + result.code() + ":\n"
                + result.text().strip());
    }

    private RunningProcess start(Redirect in, Path out, Path err) throws IOException {
        List<String> words = new ArrayList<>(inheritSignals ? List.of() : DEFAULT_SIGNALS);
        words.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectInput(in)
                .redirectOutput(Redirect.appendTo(out.toFile()))
                .redirectError(Redirect.appendTo(err.toFile()));
        if (inheritOutput) builder.redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
        if (directory != null) builder.directory(directory.toFile());
        if (!inheritEnvironment) builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(environment);
        OutputFile outputFile = new OutputFile(out);
        OutputFile errorFile = err.equals(out) ? null : new OutputFile(err);
        return RunningProcess.register(describe(), builder.start(), outputFile, errorFile);
    }

    /** Returns the command for messages, with long arguments such as class paths shortened. */
    private String describe() {
        return String.join(
                " ",
                command.stream()
                        .map(word -> word.length() > 200 ? word.substring(0, 60) + "…" : word)
                        .toList());
    }

    private static Path temporaryFile() throws IOException {
        Path file = Files.createTempFile("attune-process", ".log");
        file.toFile().deleteOnExit();
        return file;
    }

    /** A child inherits ignored signals, and neither Java nor a shell can undo that. GNU {@code env} can, if present. */
    private static List<String> findSignalReset() {
        List<String> reset = List.of("/usr/bin/env", "--default-signal");
        try {
            Process probe = new ProcessBuilder(reset)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            return probe.waitFor(1, TimeUnit.MINUTES) && probe.exitValue() == 0 ? reset : List.of();
        } catch (IOException e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
