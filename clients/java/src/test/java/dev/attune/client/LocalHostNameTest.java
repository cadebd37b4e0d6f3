package dev.attune.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.Needs;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.model.os.LocalHostName;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalHostNameTest {
    @Test
    @Needs("/bin/hostname -s")
    void macThatResolvesNoName_knowsItsOwn(@TempDir Path directory) throws Exception {
        List<String> options = ProcessLauncher.fastStart(32);
        options.add("-Dos.name=Mac OS X");
        options.add("-Djdk.net.hosts.file=" + Files.createFile(directory.resolve("hosts")));

        // Maven runs this module's tests on the module path.
        String path =
                System.getProperty("java.class.path") + File.pathSeparator + System.getProperty("jdk.module.path", "");

        String name =
                ProcessLauncher.java(options, path, Printer.class.getName()).runOrFail();

        assertThat(name).isEqualTo(ProcessLauncher.of("/bin/hostname").runOrFail());
    }

    /** The main class of the child JVM. */
    static final class Printer {
        private Printer() {}

        public static void main(String[] unused) {
            System.out.println(LocalHostName.read());
        }
    }
}
