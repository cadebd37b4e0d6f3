package dev.attune.harness.junit;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Runs external programs to find out whether they work on this machine. Thread-safe; results are cached. */
public final class ToolProbe {
    private static final int TIMEOUT_SECONDS = 60;

    /** Programs that do not understand {@code --version}. */
    private static final Map<String, String> PROBE_ARGUMENTS = Map.of(
            "etcdctl", "version", "openssl", "version", "nginx", "-v", "ip", "-V", "kill", "-l", "go", "version");

    private static final Map<List<String>, Optional<String>> RESULTS = new ConcurrentHashMap<>();

    private ToolProbe() {}

    /** Returns why a {@linkplain Needs#value() requirement} is not met, or nothing if it is met. */
    public static Optional<String> findProblem(String requirement) {
        return switch (requirement) {
            case Needs.ROOT ->
                "root".equals(System.getProperty("user.name")) ? Optional.empty() : Optional.of("needs root");
            case Needs.BROWSER -> findBrowser().isPresent() ? Optional.empty() : Optional.of(describeMissingBrowser());
            case "strace" -> RESULTS.computeIfAbsent(List.of("strace"), command -> tryAttach());
            default ->
                tryOnce(
                        requirement.contains(" ")
                                ? List.of(requirement.split(" +"))
                                : List.of(requirement, PROBE_ARGUMENTS.getOrDefault(requirement, "--version")));
        };
    }

    /**
     * Returns the command of the browser: {@code ATTUNE_BROWSER} if that variable is set, otherwise the first of
     * Chromium's and Chrome's usual names that runs.
     *
     * @throws IllegalStateException if none runs
     */
    public static String browser() {
        return findBrowser().orElseThrow(() -> new IllegalStateException(describeMissingBrowser()));
    }

    private static Optional<String> findBrowser() {
        return listBrowsers().stream()
                .filter(name -> tryOnce(List.of(name, "--version")).isEmpty())
                .findFirst();
    }

    private static List<String> listBrowsers() {
        String configured = System.getenv("ATTUNE_BROWSER");
        return configured == null || configured.isBlank()
                ? List.of(
                        "chromium-headless-shell",
                        "chromium",
                        "chromium-browser",
                        "google-chrome",
                        "google-chrome-stable")
                : List.of(configured);
    }

    private static String describeMissingBrowser() {
        return "needs a browser (tried " + String.join(", ", listBrowsers()) + "; ATTUNE_BROWSER selects another)";
    }

    private static Optional<String> tryOnce(List<String> command) {
        return RESULTS.computeIfAbsent(command, ToolProbe::tryCommand);
    }

    private static Optional<String> tryCommand(List<String> command) {
        String prefix = "needs " + command.get(0) + ": `" + String.join(" ", command) + "` ";
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.DISCARD)
                    .start();
            process.getOutputStream().close();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return Optional.of(prefix + "did not exit within " + TIMEOUT_SECONDS + " s");
            }
            int code = process.exitValue();
            return code == 0 ? Optional.empty() : Optional.of(prefix + "exited with code " + code);
        } catch (IOException e) {
            return Optional.of(prefix + "could not be started");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while running " + command, e);
        }
    }

    /** Containers and Yama often forbid attaching even though strace is installed. */
    private static Optional<String> tryAttach() {
        try {
            Process target = new ProcessBuilder("cat").start();
            try {
                Process strace = new ProcessBuilder("strace", "-o", "/dev/null", "-p", Long.toString(target.pid()))
                        .redirectErrorStream(true)
                        .start();
                try (BufferedReader output = strace.inputReader(StandardCharsets.UTF_8)) {
                    String line = output.readLine();
                    return line != null && line.endsWith(" attached")
                            ? Optional.empty()
                            : Optional.of("needs strace with permission to attach: " + line);
                } finally {
                    strace.destroyForcibly();
                }
            } finally {
                target.destroyForcibly();
            }
        } catch (IOException e) {
            return Optional.of("needs strace: " + e.getMessage());
        }
    }
}
