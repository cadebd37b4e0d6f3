package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Permission;
import dev.attune.harness.node.ServerCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates end every few months; the listener does not. */
@Tag("full")
final class RenewedCertificateTest {
    private final RunningListener running = new RunningListener();

    @AfterEach
    void stop() {
        running.close();
    }

    @Test
    void replacedFiles_areServedToNewConnections(@TempDir Path directory) throws Exception {
        running.table.add(Route.getAsync(
                "/open", Permission.PUBLIC, "open", request -> Reply.empty(204).now()));
        ServerCertificate former = ServerCertificate.issue(directory, "api", "dns:localhost");
        ServerCertificate renewed = ServerCertificate.issue(directory, "renewed", "dns:localhost");
        running.listenWithTls(HttpOptions.loopback(0), former);
        assertThat(running.getWithTls("/open", former)).isEqualTo(204);

        Files.copy(renewed.authority(), former.authority(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(renewed.key(), former.key(), StandardCopyOption.REPLACE_EXISTING);
        running.listener.renewTls();

        // Connections go to one event loop after the other.
        for (int i = 0; i < 8; i++)
            assertThat(running.getWithTls("/open", renewed)).isEqualTo(204);
        assertThatThrownBy(() -> running.getWithTls("/open", former)).isInstanceOf(SSLException.class);
    }
}
