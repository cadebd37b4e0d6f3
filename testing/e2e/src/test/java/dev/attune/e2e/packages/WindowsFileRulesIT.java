package dev.attune.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import dev.attune.ports.Ports;
import dev.attune.testkit.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the testkit's node and the CLI in one JVM under {@link WindowsFileRules}. {@link WindowsIT} has the real Windows JDK. */
final class WindowsFileRulesIT {
    @Test
    void nodeAndCli_workWithTheFileRulesOfWindows(@TempDir Path directory) throws Exception {
        List<String> options = ProcessLauncher.fastStart(256);
        options.add("-javaagent:" + writeAgent(directory.resolve("agent.jar")));

        ProcessResult result = ProcessLauncher.java(
                        options, System.getProperty("java.class.path"), Scenario.class.getName())
                .in(directory)
                .run();

        assertThat(result.code()).as(result.text()).isZero();
    }

    /** The agent's classes are on the class path, so its jar is only a manifest. */
    private static Path writeAgent(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", WindowsFileRules.class.getName());
        manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    /** The main class of the child JVM. */
    static final class Scenario {
        private static final String FILE = "prod/orders/application.properties";

        private Scenario() {}

        public static void main(String[] unused) throws Exception {
            // Otherwise the node's threads would keep the JVM running.
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
                System.err.println(Throwables.getStackTrace(failure));
                System.exit(1);
            });
            try (TestServer server = TestServer.start()) {
                useCli(new InProcessCli(Path.of("").toAbsolutePath(), server.endpoint(), server.token()));
            }
            System.exit(0);
        }

        private static void useCli(InProcessCli cli) {
            cli.ok("title=shop", "put", FILE);
            assertThat(cli.refused("", "demo")).contains("demo needs Linux, macOS or WSL");
            cli.ok("", "token", "create", "orders", "--role", "reader", "--to", "orders.token");
            cli.ok("", "context", "set", "local", "--endpoints", cli.endpoints());
            cli.ok("", "cluster", "snapshot", "save", "online");
            cli.ok(
                    "",
                    "cluster",
                    "snapshot",
                    "restore",
                    "online",
                    "--data-dir",
                    "data",
                    "--id",
                    "n1",
                    "--peers",
                    "n1=127.0.0.1:" + Ports.free());
            cli.ok("", "cluster", "snapshot", "save", "offline", "--data-dir", "data");
        }
    }
}
