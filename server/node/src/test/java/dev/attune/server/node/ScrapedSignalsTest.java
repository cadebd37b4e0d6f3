package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.attune.consensus.MemberId;
import dev.attune.harness.rest.RestClient;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.server.options.NodeOptions;
import dev.attune.signals.series.Steps;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A real node reads the metrics pages of two instances, of which one stops in the middle of its page. */
@Timeout(120)
@Tag("full")
final class ScrapedSignalsTest {
    private static final byte[] PAGE = "queue_size 7\n".getBytes(StandardCharsets.UTF_8);

    @Test
    void wholePage_isMeasured_andHalfAPageIsDown(@TempDir Path directory) throws Exception {
        HttpServer instances = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        instances.createContext("/whole", exchange -> show(exchange, PAGE.length));
        instances.createContext("/half", exchange -> show(exchange, 2 * PAGE.length));
        instances.start();
        NodeOptions options = NodeOptions.single(new MemberId("n1"), directory.resolve("data"), 0, 0);
        try (AttuneNode node = AttuneNode.start(options, List.of(), new Steps(500), cause -> {})) {
            node.ready().get(60, TimeUnit.SECONDS);
            String pages = "http://127.0.0.1:" + instances.getAddress().getPort();

            call(node, "PUT", "/settings", """
                    {"keep": ["up{}", "queue_size{}"], "targets": {"whole": "%s/whole", "half": "%s/half"}}
                    """.formatted(pages, pages));

            await().atMost(60, TimeUnit.SECONDS).untilAsserted(() -> {
                assertThat(byInstance(node, "up")).isEqualTo(Map.of("whole", 1.0, "half", 0.0));
                assertThat(byInstance(node, "queue_size")).isEqualTo(Map.of("whole", 7.0));
            });
        } finally {
            instances.stop(0);
        }
    }

    private static void show(HttpExchange exchange, int announcedLength) throws IOException {
        exchange.sendResponseHeaders(200, announcedLength);
        exchange.getResponseBody().write(PAGE);
        exchange.getResponseBody().flush();
        if (announcedLength == PAGE.length) exchange.close();
    }

    private Map<String, Double> byInstance(AttuneNode node, String metric) throws Exception {

        String expression = URLEncoder.encode("max(" + metric + "{}, 2s)", StandardCharsets.UTF_8);
        Map<String, Double> values = new HashMap<>();
        for (JsonNode each : call(node, "GET", "/query?by=instance&expression=" + expression, "")
                .path("byInstance"))
            if (each.path("value").isNumber())
                values.put(each.path("instance").asString(), each.path("value").asDouble());
        return values;
    }

    private JsonNode call(AttuneNode node, String method, String path, String body) throws Exception {
        HttpResponse<String> answer = RestClient.of("127.0.0.1:" + node.apiPort())
                .withToken(Files.readString(node.tokenFile()).strip())
                .accepting("unknown-environment")
                .send(method, "/api/v1/envs/prod/apps/orders/signals" + path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Json.tree(Bytes.utf8(answer.body()));
    }
}
