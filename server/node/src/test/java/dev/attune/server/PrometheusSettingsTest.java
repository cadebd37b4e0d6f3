package dev.attune.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.services.node.autopilot.PrometheusServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class PrometheusSettingsTest {
    @Test
    void renewedToken_isUsed_andABrokenFileKeepsTheLastOne(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("headers"), "\uFEFF# Mimir\r\nAuthorization: Bearer one\r\n");
        PrometheusServer server = CommandLine.populateCommand(
                        new PrometheusSettings(), "--prometheus=http://localhost?key=a", "--prometheus-headers=" + file)
                .servers()
                .values()
                .iterator()
                .next();
        assertThat(server).hasToString("http://localhost");
        assertThat(server.headers().get()).isEqualTo(Map.of("Authorization", "Bearer one"));

        for (String content : new String[] {"t.w-o=\r\n", "", "not a header", "Host: other"}) {
            Files.writeString(file, content);
            assertThat(server.headers().get()).isEqualTo(Map.of("Authorization", "Bearer t.w-o="));
        }
        Files.delete(file);
        assertThat(server.headers().get()).isEqualTo(Map.of("Authorization", "Bearer t.w-o="));
    }
}
