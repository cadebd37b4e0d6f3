package dev.attune.autopilot.imports;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.attune.autopilot.prometheus.PrometheusClient;
import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.autopilot.signals.SignalStoreFixture;
import dev.attune.http.Json;
import dev.attune.services.instances.InstanceQuery.Sender;
import dev.attune.services.node.autopilot.PrometheusServer;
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
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Some of Apollo's clients, a Prometheus that scrapes them in virtual time, and a leader that can query it on loopback. */
public final class ScrapedFleet implements AutoCloseable {
    public static final SignalScope BILLING = new SignalScope("prod", "billing");

    private static final String REFUSED_CALLS = "resilience4j_circuitbreaker_not_permitted_calls_total";
    // VictoriaMetrics' default
    private static final int QUERY_BYTES_MAX = 16_384;

    public final List<Pod> pods;
    public final LeaderSignalStore store;
    public final PrometheusImport imports;
    public final AtomicInteger queries = new AtomicInteger();

    /** While it is down, Prometheus neither scrapes nor responds. */
    public volatile boolean isDown;

    /** The error with which it refuses every query; empty for none. */
    volatile String refusal = "";

    /** How long samples take to arrive. */
    public int delaySeconds;

    /** Whether a result with the outgoing calls is too large for a node. */
    volatile boolean hasEndlessCallees;

    /** Responses wait for this. */
    volatile CompletableFuture<Void> delay = CompletableFuture.completedFuture(null);

    /** The leader's workers are busy until this completes. */
    volatile CompletableFuture<Void> otherWork = CompletableFuture.completedFuture(null);

    private final AtomicLong nowMillis = new AtomicLong(1_700_000_400_000L);
    private final VirtualPrometheus prometheus = new VirtualPrometheus();
    private final ScrapeSetup setup;
    private final int scrapeSeconds;
    private final Random random;
    private final HttpServer server;

    /** One instance, with 10 requests a second. */
    public static final class Pod {
        public final String id;
        public boolean fails;
        public boolean hangs;
        public double seconds = 0.02;
        /** Whether an open circuit breaker refuses one call a second. */
        boolean refusesCalls;

        private final String address;
        private final Map<Boolean, List<Map<String, String>>> timers;
        // The count and the sum of each timer.
        private final IdentityHashMap<Map<String, String>, double[]> totals = new IdentityHashMap<>();
        private double refusedCalls;

        Pod(int number, ScrapeSetup setup) {
            address = "10.0." + number / 250 + "." + (1 + number % 250);
            id = "apollo:" + address;
            List<Map<String, String>> good = setup.listTimers(address, false);
            timers = Map.of(
                    false,
                    good,
                    true,
                    setup.listTimers(address, true).stream()
                            .map(each -> good.contains(each) ? good.get(good.indexOf(each)) : each)
                            .toList());
        }

        void restart() {
            totals.clear();
        }

        private void serve(Random random) {
            if (refusesCalls) refusedCalls++;
            for (Map<String, String> each : timers.getOrDefault(fails, List.of())) {
                int count = hangs ? 0 : 7 + random.nextInt(7);
                double[] total = totals.computeIfAbsent(each, _ -> new double[2]);
                total[0] += count;
                total[1] += count * seconds * (0.7 + 0.6 * random.nextDouble());
            }
        }
    }

    public ScrapedFleet(int scrapeSeconds, long seed) throws IOException {
        this(ScrapeSetup.PLAIN, scrapeSeconds, seed);
    }

    /** Begins with 15 minutes of scrapes. */
    public ScrapedFleet(ScrapeSetup setup, int scrapeSeconds, long seed) throws IOException {
        this.setup = setup;
        this.scrapeSeconds = scrapeSeconds;
        delaySeconds = setup.delaySeconds();
        pods = IntStream.range(0, setup.countInstances())
                .mapToObj(each -> new Pod(each, setup))
                .toList();
        random = new Random(seed);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/query", this::respond);
        if (setup == ScrapeSetup.POD_IN_THE_TARGETS) server.createContext("/api/v1/targets", this::listTargets);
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
        SignalStoreFixture.nameWork(store, BILLING, setup.work());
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
                for (int n = 0; n < pods.size(); n++) {
                    pods.get(n).serve(random);
                    long phase = isDown ? -1 : (second + 23L * n) % scrapeSeconds;
                    if (phase == 0) scrape(pods.get(n), Map.of());
                    if (phase == 4 && setup == ScrapeSetup.SCRAPED_TWICE)
                        scrape(pods.get(n), Map.of("job", "pods", "app", "billing"));
                }
            }
            if (second % 10 == 0) SignalStoreFixture.step(store, nowMillis());
            imports.runRound();
            awaitReads();
        }
    }

    private void scrape(Pod pod, Map<String, String> overrides) {
        pod.totals.forEach((timer, total) -> {
            Map<String, String> labels = new HashMap<>(timer);
            labels.putAll(overrides);
            String name = labels.getOrDefault("__name__", "");
            if (setup == ScrapeSetup.NATIVE_HISTOGRAM) {
                store(labels, name, total[0], total[1]);
                return;
            }
            store(labels, name + "_count", total[0], Double.NaN);
            store(labels, name + "_sum", total[1], Double.NaN);
        });
        for (Map<String, String> each : setup.listInfo(pod.address))
            store(each, each.getOrDefault("__name__", ""), 1, Double.NaN);
        if (!pod.refusesCalls) return;
        Map<String, String> breaker = setup.labelTarget(pod.address);
        breaker.put("name", "cards");
        store(breaker, REFUSED_CALLS, pod.refusedCalls, Double.NaN);
    }

    private void store(Map<String, String> labels, String name, double value, double sum) {
        Map<String, String> named = new HashMap<>(labels);
        named.put("__name__", name);
        prometheus.add(
                named,
                nowMillis() - 300,
                new VirtualPrometheus.Sample(value, sum, nowMillis() + 1_000L * delaySeconds));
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
        String query = form.substring("query=".length(), form.indexOf("&timeout="));
        if (isDown) send(exchange, 503, Json.object());
        else if (!refusal.isEmpty()) send(exchange, 422, Json.object().put("error", refusal));
        else if (query.length() > QUERY_BYTES_MAX)
            send(exchange, 422, Json.object().put("error", "too long query"));
        else send(exchange, 200, evaluate(query, form.substring(form.indexOf("&time=") + "&time=".length())));
    }

    private static void send(HttpExchange exchange, int status, ObjectNode body) throws IOException {
        // Without keep-alive, no response waits for a delayed acknowledgment.
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, 0);
        Json.write(body, exchange.getResponseBody());
        exchange.close();
    }

    private synchronized ObjectNode evaluate(String query, String time) {
        ObjectNode response = prometheus.evaluate(
                query, new BigDecimal(time).movePointRight(3).longValue(), nowMillis());
        if (hasEndlessCallees && query.contains("resilience4j")) response.put("padding", "x".repeat(17 << 20));
        return response;
    }

    private void listTargets(HttpExchange exchange) throws IOException {
        ObjectNode response = Json.object().put("status", "success");
        ArrayNode targets = response.putObject("data").putArray("activeTargets");
        for (Pod each : pods)
            targets.addObject()
                    .putPOJO("labels", setup.labelTarget(each.address))
                    .put("scrapeUrl", "http://" + each.address + ":8080/metrics");
        send(exchange, 200, response);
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
