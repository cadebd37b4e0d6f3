package dev.attune.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.harness.process.ProcessLauncher;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileDiskTest {
    @TempDir
    private Path directory;

    @Test
    void aRefusedSecondLock_leavesTheFirstInForceForOtherProcesses() throws Exception {
        FileDisk disk = new FileDisk();
        try (Closeable held = disk.lock(directory)) {
            assertThat(held).isNotNull();
            assertThatThrownBy(() -> disk.lock(directory)).hasMessageContaining("is in use");

            assertThat(anotherProcess()).isEqualTo("refused");
        }
        assertThat(anotherProcess()).isEqualTo("held");
        disk.lock(directory).close();
    }

    private String anotherProcess() throws IOException, InterruptedException {
        return ProcessLauncher.java(Locker.class, 128)
                .arguments(directory.toString())
                .runOrFail()
                .strip();
    }

    /** The child: says whether it got the lock. */
    static final class Locker {
        private Locker() {}

        public static void main(String[] arguments) {
            try (Closeable held = new FileDisk().lock(Path.of(arguments[0]))) {
                System.out.println(held == null ? "none" : "held");
            } catch (IOException e) {
                System.out.println("refused");
            }
        }
    }
}
