package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.attune.e2e.manual.Page;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.services.base.cluster.DataFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The last release. {@code ATTUNE_EARLIER} names the {@code lib} directory of its distribution. */
public final class LastRelease {
    private LastRelease() {}

    /** Skips the test if the variable is not set, or fails it in the full run. */
    public static Path findLibraries() {
        String lib = System.getenv().getOrDefault("ATTUNE_EARLIER", "");
        String missing = "ATTUNE_EARLIER is not set (expected: the lib directory of the last release)";
        if (Boolean.getBoolean("attune.full"))
            assertThat(lib).withFailMessage(missing).isNotBlank();
        assumeFalse(lib.isBlank(), missing);
        return Path.of(lib);
    }

    /** Returns the launcher of its CLI. */
    public static ProcessLauncher prepareCli(String... arguments) {
        return ProcessLauncher.java(ProcessLauncher.FAST_START, findLibraries() + "/*", "dev.attune.cli.AttuneCli")
                .arguments(arguments);
    }

    /** Returns the part of the changelog that is newer. */
    public static String readLaterChanges() throws IOException {
        String changelog = Files.readString(Page.root().resolve("CHANGELOG.md"));
        return changelog.substring(0, changelog.indexOf("\n## " + DataFormat.LAST_RELEASE_NAME));
    }
}
