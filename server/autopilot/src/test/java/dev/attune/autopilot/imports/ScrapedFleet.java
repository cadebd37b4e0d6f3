package dev.attune.autopilot.imports;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.attune.autopilot.prometheus.PrometheusClient;
import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.autopilot.signals.SignalStoreFixture;
import dev.attune.http.Json;
import dev.attune.services.autopilot.PrometheusServer;
import dev.attune.services.instances.InstanceQuery.Sender;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Three of Apollo's clients, a Prometheus that scrapes them in virtual time, and a leader that can query it on loopback. */
public final class ScrapedFleet implements AutoCloseable {
    public static final SignalScope BILLING = new SignalScope("prod", "billing");

    private static final String REFUSED_CALLS = "resilience4j_circuitbreaker_not_permitted_calls_total";

    public final List<Pod> pods = IntStream.range(1, 4).mapToObj(Pod::new).toList();
    public final LeaderSignalStore store;
    public final PrometheusImport imports;
    public final AtomicInteger queries = new AtomicInteger();

    /** While it is down, Prometheus neither scrapes nor responds. */
    public volatile boolean isDown;

    /** Whether a result with the outgoing calls is too large for a node. */
    volatile boolean hasEndlessCallees;

    /** Responses wait for this. */
    volatile CompletableFuture<Void> delay = CompletableFuture.completedFuture(null);

    /** The leader's workers are busy until this completes. */
    volatile CompletableFuture<Void> otherWork = CompletableFuture.completedFuture(null);

    private final AtomicLong nowMillis = new AtomicLong(1_700_000_400_000L);
    private final int scrapeSeconds;
    private final Random random;
    private final HttpServer server;

    /** One instance, with 10 requests a second. */
    public static final class Pod {
        public final String id;
        public boolean fails;
        public boolean hangs;
        public double seconds = 0.02;
        String timer = "http_server_requests_seconds";
        /** Whether an open circuit breaker refuses one call a second. */
        boolean refusesCalls;

        private final String address;
        private final Map<Map<String, String>, Double> totals = new HashMap<>();
        private final Map<Map<String, String>, NavigableMap<Long, Double>> scraped = new HashMap<>();

        Pod(int number) {
            address = "10.0.0." + number;
            id = "apollo:" + address;
        }

        void restart() {
            totals.clear();
        }

        private void serve(Random random) {
            int count = hangs ? 0 : 7 + random.nextInt(7);
            if (refusesCalls)
                totals.merge(
                        Map.of(
                                "__name__",
                                REFUSED_CALLS,
                                "job",
                                "billing",
                                "instance",
                                address + ":8080",
                                "name",
                                "cards"),
                        1.0,
                        Double::sum);
            totals.merge(label("_count"), (double) count, Double::sum);
            totals.merge(label("_sum"), count * seconds * (0.7 + 0.6 * random.nextDouble()), Double::sum);
        }

        private Map<String, String> label(String suffix) {
            return Map.of(
                    "__name__",
                    timer + suffix,
                    "job",
                    "billing",
                    "instance",
                    address + ":8080",
                    "uri",
                    "/bills",
                    "name",
                    "bills",
                    "status",
                    fails ? "500" : "200",
                    "result",
                    fails ? "failure" : "success");
        }
    }

    /** Begins with 15 minutes of scrapes. */
    public ScrapedFleet(int scrapeSeconds, long seed) throws IOException {
        this.scrapeSeconds = scrapeSeconds;
        random = new Random(seed);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/query", this::respond);
        server.start();
        PrometheusClient client = new PrometheusClient();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        client.configure(Map.of("prod", new PrometheusServer(url, Map.of())));
        store = SignalStoreFixture.createLeader(
                BILLING,
                pods.stream()
                        .map(each -> new Sender(each.id, each.address, Map.of(), Map.of()))
                        .toList(),
                nowMillis());
        imports = new PrometheusImport(store, client, this::runOnWorker, new VirtualClock());
        store.importWith(imports);
        pass(900 + random.nextInt(60));
    }

    private void runOnWorker(Runnable task) {
        var unused = otherWork.thenRun(task);
    }

    public long nowMillis() {
        return nowMillis.get();
    }

    public void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            long second = nowMillis.addAndGet(1_000) / 1_000;
            synchronized (this) {
                for (Pod each : pods) {
                    each.serve(random);
                    if (isDown || (second + 23L * pods.indexOf(each)) % scrapeSeconds != 0) continue;
                    each.totals.forEach((labels, total) -> each.scraped
                            .computeIfAbsent(labels, absent -> new TreeMap<>())
                            .put(nowMillis() - 300, total));
                }
            }
            if (second % 10 == 0) SignalStoreFixture.step(store, nowMillis());
            imports.runRound();
            awaitReads();
        }
    }

    /** Reads the past, as a write does first. */
    public void prepare() {
        imports.follow(BILLING, nowMillis());
        awaitReads();
    }

    private void awaitReads() {
        while (delay.isDone() && imports.isReading()) LockSupport.parkNanos(200_000);
    }

    private void respond(HttpExchange exchange) throws IOException {
        queries.incrementAndGet();
        String form = URLDecoder.decode(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        delay.join();
        // Without keep-alive, no response waits for a delayed acknowledgment.
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(isDown ? 503 : 200, 0);
        if (!isDown) Json.write(evaluate(form), exchange.getResponseBody());
        exchange.close();
    }

    private synchronized ObjectNode evaluate(String form) {
        long at = new BigDecimal(form.replaceFirst(".*&time=", ""))
                .movePointRight(3)
                .longValue();
        ObjectNode response = Json.object().put("status", "success");
        ArrayNode result = response.putObject("data").putArray("result");
        if (hasEndlessCallees && form.contains(REFUSED_CALLS)) response.put("padding", "x".repeat(17 << 20));
        for (Pod pod : pods) {
            if (form.startsWith("query=topk")) {
                ObjectNode series = result.addObject();
                series.putPOJO("metric", Map.of("job", "billing", "instance", pod.address + ":8080"));
                series.putArray("value").add(at / 1_000.0).add("2");
                continue;
            }
            long window = 1_000 * Long.parseLong(form.replaceFirst(".*\\[(\\d+)s]&.*", "$1"));
            pod.scraped.forEach((labels, samples) -> {
                if (!form.contains(labels.getOrDefault("__name__", ""))) return;
                ArrayNode values = result.addObject().putPOJO("metric", labels).putArray("values");
                samples.subMap(at - window, false, at, true)
                        .forEach((millis, value) ->
                                values.addArray().add(millis / 1_000.0).add(value.toString()));
            });
        }
        return response;
    }

    @Override
    public void close() {
        delay.complete(null);
        server.stop(0);
    }

    private final class VirtualClock extends Clock {
        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(nowMillis());
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
