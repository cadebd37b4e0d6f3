package dev.attune.cli.agent;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The commands and file owners for a program as Debian installs it. The commands are functions of a shell script. */
public enum ProgramPreset {
    // The master reads the configuration as root, but the workers read password files.
    NGINX("", Map.of("*htpasswd*", ":www-data")),
    HAPROXY("", Map.of()),
    PROMETHEUS(":prometheus", Map.of()),
    POSTGRESQL("postgres:postgres", Map.of());

    /** The functions of a script. */
    public enum Step {
        /** Validates the files. */
        CHECK,
        /** Succeeds if the program is running. */
        RUNNING,
        /** Reloads the program, and succeeds when it has taken the files. */
        RELOAD,
        /** Succeeds if the program works. */
        HEALTHY,
        /** Succeeds unless a setting waits for a restart. */
        COMPLETE,
        /** Lists the files that the program reads; see {@link FileUsage}. */
        INSPECT
    }

    private final String owner;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<String, String> fileOwners;

    ProgramPreset(String owner, Map<String, String> fileOwners) {
        this.owner = owner;
        this.fileOwners = fileOwners;
    }

    /** Returns the preset of a program, in any letter case. */
    public static ProgramPreset parse(String name) {
        for (ProgramPreset each : values()) if (each.name().equalsIgnoreCase(name)) return each;
        throw new IllegalArgumentException(
                "--preset: " + name + " (expected: nginx, haproxy, prometheus or postgresql)");
    }

    /** Returns the name of the program. */
    public String program() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the default of {@code --owner}. It is empty if the program can read the files whoever owns them. */
    public String owner() {
        return isRoot() ? owner : "";
    }

    /** Returns the defaults of {@code --file-owner}. */
    public Map<String, String> fileOwners() {
        return isRoot() ? fileOwners : Map.of();
    }

    /** Only root can give a file away. Another agent runs as the program's user. */
    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Returns the shell script of a step, which gives up waiting before the timeout. */
    public String script(Step step, Duration timeout) {
        return "timeout=" + timeout.toSeconds() + "\n" + read("common.sh") + read(program() + ".sh")
                + step.name().toLowerCase(Locale.ROOT);
    }

    private static String read(String resource) {
        try (InputStream in = Objects.requireNonNull(ProgramPreset.class.getResourceAsStream(resource))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
