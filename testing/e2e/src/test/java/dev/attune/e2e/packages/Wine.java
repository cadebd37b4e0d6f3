package dev.attune.e2e.packages;

import dev.attune.harness.process.ProcessLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/** A new Windows installation under Wine, with code page 1252, which lacks the characters of its user's name. */
final class Wine {
    static final Duration TIMEOUT = Duration.ofMinutes(10);
    static final String USER = "测试 用户";
    static final String JAVA_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    private final Path prefix;

    /** Installs Windows in the directory, with the JDK of {@code ATTUNE_WINDOWS_JDK} as its {@code JAVA_HOME}. */
    Wine(Path prefix) throws IOException, InterruptedException {
        this.prefix = prefix;
        String jdk = Objects.requireNonNull(System.getenv("ATTUNE_WINDOWS_JDK"), "ATTUNE_WINDOWS_JDK is not set");
        launch("wine", "winecfg", "-v", "win10").runOrFail();
        // This drive is the host's root folder.
        Files.delete(prefix.resolve("dosdevices/z:"));
        Files.createSymbolicLink(prefix.resolve("drive_c/jdk"), Path.of(jdk));
    }

    Path home() {
        return prefix.resolve("drive_c/users").resolve(USER);
    }

    /** Returns a launcher for a line of the Command Prompt. As an argument, Wine would escape the line's quotes. */
    ProcessLauncher prompt(String line) {
        return launch("wine", "cmd", "/c", "%LINE%").environment("LINE", line);
    }

    /** Ends the processes of this installation, which are not children of their launchers. */
    void killAll() throws IOException, InterruptedException {
        launch("wineserver", "--kill").run();
        launch("wineserver", "--wait").run();
    }

    private ProcessLauncher launch(String... command) {
        return ProcessLauncher.of(command)
                .cleanEnvironment()
                .environment(Map.of(
                        "WINEPREFIX", prefix.toString(),
                        "WINEDEBUG", "-all",
                        // Wine would offer to download .NET and a browser engine.
                        "WINEDLLOVERRIDES", "mscoree,mshtml=",
                        "LANG", "C.UTF-8",
                        "USER", USER,
                        "JAVA_HOME", "C:\\jdk"))
                .timeout(TIMEOUT);
    }
}
