package dev.attune.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CliStartCostTest {
    /** Initializing any of these classes would be a tenth of the command's time or more. */
    @Test
    void get_initializesNoExpensiveClass(@TempDir Path folder) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Attune-Release", "1");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("size: 1".getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        try {
            ProcessResult result = ProcessLauncher.of(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xlog:class+init:file=" + folder.resolve("classes"),
                            "-cp",
                            System.getProperty("java.class.path"),
                            AttuneCli.class.getName(),
                            "get",
                            "prod/a/app.yaml")
                    .environment(
                            "ATTUNE_ENDPOINTS",
                            "127.0.0.1:" + server.getAddress().getPort())
                    .environment("ATTUNE_TOKEN", "token")
                    .run();
            assertThat(result.text()).contains("size: 1");
        } finally {
            server.stop(0);
        }

        assertThat(Files.readAllLines(folder.resolve("classes")))
                .map(line -> line.replaceFirst(".*Initializing '([^']+)'.*", "$1"))
                .contains("dev/attune/cli/api/ApiClient")
                .doesNotContain(
                        "java/math/BigDecimal", "java/security/SecureRandom", "tools/jackson/databind/ObjectMapper");
    }
}
