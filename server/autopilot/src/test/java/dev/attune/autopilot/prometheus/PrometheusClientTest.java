package dev.attune.autopilot.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.attune.access.Verb;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.services.auth.ServiceMatrix;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.node.autopilot.PrometheusServer;
import dev.attune.signals.series.ExternalQuery;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries to a server that the test plays, and the permissions of alerts. */
final class PrometheusClientTest {
    private static final SignalScope ORDERS = new SignalScope("prod", "orders");

    @Test
    void aQuery_carriesTheHeadersAndPlaceholders_andARefusalShowsNoCredentials() throws IOException {
        AtomicReference<String> received = new AtomicReference<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/base/api/v1/query", exchange -> {
            String credentials = exchange.getRequestHeaders().getFirst("Authorization");
            received.set(credentials + " "
                    + URLDecoder.decode(
                            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                            StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(401, 0);
            exchange.getResponseBody().write(("{\"error\":\"" + credentials + "\"}").getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        PrometheusClient client = new PrometheusClient();
        client.configure(Map.of(
                "prod",
                new PrometheusServer(
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/base/"),
                        Map.of("Authorization", "Bearer hidden"))));
        ExternalQuery query = ExternalQuery.promQl("up{job=\"$app\",pod=~\"$instances\"}");
        try {
            assertThat(client.query(ORDERS, query, List.of("a.1", "b"))
                            .reading()
                            .missing())
                    .contains("401")
                    .doesNotContain("hidden");
            assertThat(received.get()).startsWith("Bearer hidden query=up{job=\"orders\",pod=~\"(?:a[.]1|b)\"}");
            assertThat(client.query(new SignalScope("dev", "orders"), query, List.of())
                            .reading()
                            .missing())
                    .contains("no Prometheus is configured for dev");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aResultAboveTheLimit_isNotTakenForAnOutage() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new byte[65 << 10]);
            exchange.close();
        });
        server.start();
        PrometheusClient client = new PrometheusClient();
        client.configure(Map.of(
                "prod",
                new PrometheusServer(
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/"), Map.of())));
        try {
            assertThat(client.query(ORDERS, ExternalQuery.promQl("up"), List.of())
                            .reading()
                            .missing())
                    .startsWith("the result is too large");
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            []                                          | no series
            [{"value":[1,"1"]},{"value":[1,"2"]}]       | 2 series
            [{"value":[1,"NaN"]}]                       | NaN
            [{"value":[1,"+Inf"]}]                      | +Inf
            [{"histogram":[1,{}]}]                      | no number
            """)
    void onlyOneFiniteNumber_isAResult(String series, String problem) {
        String body = "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":" + series + "}}";
        assertThat(PrometheusResponse.parse(200, body).reading().missing()).contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | {"status":"error","error":"=~ is an unsupported matchop"} | status 400: =~ is an unsupported matchop
            401 | {"error":"Bearer hidden"}                                 | status 401; check --prometheus-headers
            200 | {"status":"success","warnings":["store b is down"]}       | incomplete result: store b is down
            200 | {"status":"success","isPartial":true}                     | incomplete result: isPartial
            200 | <html>                                                    | incomplete result
            """)
    void selectionThatFails_hasTheWordsOfTheServer(int status, String body, String words) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        AtomicReference<URI> received = new AtomicReference<>();
        server.createContext("/", exchange -> {
            received.set(exchange.getRequestURI());
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        PrometheusClient client = new PrometheusClient();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/?namespace=shop");
        client.configure(Map.of("prod", new PrometheusServer(url, Map.of())));
        ResponseBudget budget = new ResponseBudget(Duration.ofHours(1), () -> {});
        try {
            assertThatThrownBy(() -> client.select("prod", "up", 0, budget, Runnable::run))
                    .hasMessageEndingWith(words);
            assertThat(received.get()).hasToString("/api/v1/query?namespace=shop");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void alerts_needPermissions() {
        try (StoreKeyspace store = new StoreKeyspace()) {
            AlertService alerts = new AlertService(new KeyspaceClient(store), Clock.systemUTC());
            ServiceMatrix matrix = new ServiceMatrix();
            matrix.row(
                    "AlertService.receive/3",
                    Set.of(Verb.REPORT),
                    by -> alerts.receive(by, ORDERS, new AlertNotification(List.of())));
            matrix.row("AlertService.list/2", Set.of(Verb.READ), by -> alerts.list(by, ORDERS));
            matrix.check(AlertService.class);
        }
    }
}
