package dev.attune.e2e.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.cli.AttuneCli;
import dev.attune.cli.output.Terminal;
import dev.attune.harness.process.ProcessResult;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the CLI in the test's JVM, which saves the start of a JVM for each command.
 *
 * @param home the working directory and the home directory
 * @param endpoints the addresses of the nodes, separated by commas
 */
public record InProcessCli(Path home, String endpoints, String token) {
    /** Runs a command with the given standard input. */
    public ProcessResult run(String input, String... arguments) {
        return runWith(Map.of(), input, arguments);
    }

    /** Runs a command with additional environment variables. */
    public ProcessResult runWith(Map<String, String> variables, String input, String... arguments) {
        return runInto(new ByteArrayOutputStream(), variables, input, arguments);
    }

    /** Starts a command on a thread of its own, and returns once it has printed this text to standard error, or has ended. */
    public CompletableFuture<ProcessResult> runUntilItSays(String text, String... arguments) {
        var err = new ByteArrayOutputStream();
        var result = CompletableFuture.supplyAsync(
                () -> runInto(err, Map.of(), "", arguments), task -> new Thread(task, "cli").start());
        await().forever().until(() -> result.isDone() || err.toString(UTF_8).contains(text));
        return result;
    }

    private ProcessResult runInto(
            ByteArrayOutputStream err, Map<String, String> variables, String input, String... arguments) {
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(
                new ByteArrayInputStream(input.getBytes(UTF_8)),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                false);
        var environment = new HashMap<>(variables);
        environment.putAll(Map.of("HOME", home.toString(), "ATTUNE_ENDPOINTS", endpoints, "ATTUNE_TOKEN", token));
        // The default timeout of 10 seconds is too short for a new node on a busy machine.
        List<String> words = new ArrayList<>(List.of(arguments));
        if (!words.contains("--timeout")) words.addAll(0, List.of("--timeout", "120"));
        int code = AttuneCli.run(words.toArray(String[]::new), terminal, environment, home);
        return new ProcessResult(code, out.toString(UTF_8), err.toString(UTF_8));
    }

    /** Runs a command that must succeed, and returns its output and standard error. */
    public String ok(String input, String... arguments) {
        ProcessResult result = run(input, arguments);
        assertThat(result.code())
                .as("%s: %s", String.join(" ", arguments), result.text())
                .isZero();
        return result.text();
    }

    /** Runs a command that must fail, and returns its output and standard error. */
    public String refused(String input, String... arguments) {
        ProcessResult result = run(input, arguments);
        assertThat(result.code())
                .as("%s: %s", String.join(" ", arguments), result.text())
                .isNotZero();
        return result.text();
    }
}
