package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.attune.client.AttuneClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

final class OutdatedNodeTest {
    @Test
    void nodeThatRefusesTheSubprotocol_isReportedWithTheAdviceToUpgradeIt() throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        node.createContext("/", exchange -> {
            exchange.sendResponseHeaders(400, -1);
            exchange.close();
        });
        node.start();
        try (AttuneClient client = AttuneClient.builder()
                .endpoints("127.0.0.1:" + node.getAddress().getPort())
                .token("reader")
                .snapshotDirectory(null)
                .build()) {
            await().untilAsserted(() ->
                    assertThat(client.connectionStatus()).contains("supports attune.v1.receipts; upgrade the nodes"));
        } finally {
            node.stop(0);
        }
    }
}
