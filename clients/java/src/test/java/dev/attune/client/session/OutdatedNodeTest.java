package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class OutdatedNodeTest {
    @Test
    void nodeThatRefusesTheSubprotocol_isReportedWithTheAdviceToUpgradeIt() throws IOException {
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                AttuneClient client = AttuneClient.builder()
                        .endpoints("127.0.0.1:" + node.getLocalPort())
                        .token("reader")
                        .snapshotDirectory(null)
                        .build();
                Socket connection = node.accept()) {
            connection
                    .getOutputStream()
                    .write("HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            await().untilAsserted(() ->
                    assertThat(client.connectionStatus()).contains("supports attune.v1.receipts; upgrade the nodes"));
        }
    }
}
