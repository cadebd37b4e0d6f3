package dev.attune.autopilot.prometheus;

import dev.attune.autopilot.scrape.BoundedText;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.http.Json;
import dev.attune.http.Problems;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.concurrent.BlockingCalls;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.node.autopilot.PrometheusServer;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.PromQlTemplate;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.LongPredicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Sends instant queries to the configured servers, within limits of time and size. Thread-safe. Calls block.
 */
public final class PrometheusClient {
    private static final Logger LOG = LoggerFactory.getLogger(PrometheusClient.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int RESPONSE_BYTES_MAX = 64 << 10;

    private static final int RECEIVING_BYTES_MAX = 4 << 20;
    private static final int SERIES_BYTES_MAX = 16 << 20;
    private static final int TARGETS_BYTES_MAX = 4 << 20;
    private static final int RULES_BYTES_MAX = 4 << 20;
    private static final String URL_WITH_HOST = "(?s)^\\w+://(?:\\[([^]]*)]|([^:/]*)).*";
    private static final Duration RULES_VALIDITY = Duration.ofSeconds(30);

    private final Map<PrometheusServer, CachedRules> rules = new HashMap<>();
    private final MemoryPool receiving = new MemoryPool("PromQL responses", () -> RECEIVING_BYTES_MAX);
    private final MemoryPool selecting = new MemoryPool(
            "Prometheus series",
            () -> Math.min(SERIES_BYTES_MAX, Runtime.getRuntime().maxMemory() / 32));
    private volatile Map<String, PrometheusServer> servers = Map.of();
    // Created on first use, because they load all of TLS.
    private final Map<Optional<SSLContext>, HttpClient> clients = new HashMap<>();

    /** Sets the servers by environment. */
    public void configure(Map<String, PrometheusServer> byEnvironment) {
        servers = Map.copyOf(byEnvironment);
    }

    /** Returns the server of an environment. */
    public Optional<PrometheusServer> findServer(String environment) {
        return Optional.ofNullable(servers.getOrDefault(environment, servers.get(PrometheusServer.ANY_ENVIRONMENT)));
    }

    /**
     * Fills the placeholders of the application and runs a query. A failure is part of the response.
     *
     * @param instances the ids of the connected instances
     */
    PrometheusResponse query(SignalScope scope, ExternalQuery query, Collection<String> instances) {
        PrometheusServer server = findServer(scope.environment()).orElse(null);
        if (server == null)
            return PrometheusResponse.failure("no Prometheus is configured for " + scope.environment()
                    + "; an administrator starts every node with --prometheus URL");
        String ids = PromQlTemplate.matchAny(instances);
        String text = PromQlTemplate.fill(
                query.text(), Map.of("env", scope.environment(), "app", scope.application(), "instances", ids));
        try (Reservation held = receiving.reservation()) {
            var response = Futures.await(
                    send(server, createQuery(server, text, query.atMillis()), RESPONSE_BYTES_MAX, held::tryResize));
            return PrometheusResponse.parse(response.statusCode(), response.body());
        } catch (RuntimeException e) {
            return describe(server, Problems.unwrap(e));
        }
    }

    private CompletableFuture<HttpResponse<String>> send(
            PrometheusServer server, HttpRequest request, int bytesMax, LongPredicate reserve) {
        return http(server).sendAsync(request, _ -> new BoundedText(bytesMax, TIMEOUT, reserve));
    }

    /** @param atMillis 0 for the server's present */
    private static HttpRequest createQuery(PrometheusServer server, String text, long atMillis) {
        String form = "query=" + URLEncoder.encode(text, StandardCharsets.UTF_8) + "&timeout=" + TIMEOUT.toSeconds()
                + (atMillis == 0
                        ? ""
                        : "&time=" + BigDecimal.valueOf(atMillis, 3).toPlainString());
        return createRequest(server, "query")
                .setHeader("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build();
    }

    private static HttpRequest.Builder createRequest(PrometheusServer server, String resource) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(server.locate(resource)).timeout(TIMEOUT);
        server.headers().get().forEach(request::setHeader);
        return request;
    }

    /**
     * Runs a query that returns many series, on the server of an environment that has one. Fails with {@code TOO_LARGE}, {@code
     * UNAVAILABLE}, or {@code INVALID_ARGUMENT} if only this query is refused, and a message that completes a sentence.
     *
     * @param workers parses the result
     */
    public List<RawSeries> select(
            String environment, String text, long atMillis, ResponseBudget budget, Executor workers) {
        PrometheusServer server = findServer(environment).orElseThrow();
        try (Reservation held = selecting.reservation()) {
            var response = Futures.await(
                    budget.count(send(server, createQuery(server, text, atMillis), SERIES_BYTES_MAX, held::tryResize))
                            .exceptionally(failure -> {
                                throw describeSelection(server, Problems.unwrap(failure));
                            }));
            return BlockingCalls.runOn(workers, () -> readSeries(response.statusCode(), response.body()));
        }
    }

    private static List<RawSeries> readSeries(int status, String body) {
        if (status == 200) return RawSeries.parseAll(body);
        throw new AttuneException(
                status == 400 || status == 422 ? ErrorCode.INVALID_ARGUMENT : ErrorCode.UNAVAILABLE,
                PrometheusResponse.parse(status, body).reading().missing());
    }

    /** Returns the labels of the scrape targets, with the host of each as {@code pod_ip}. A server that does not scrape has none. */
    public List<RawSeries> listTargets(String environment, ResponseBudget budget, Executor workers) {
        PrometheusServer server = findServer(environment).orElseThrow();
        HttpRequest request = createRequest(server, "targets?state=active").build();
        try (Reservation held = selecting.reservation()) {
            var response = Futures.await(budget.count(send(server, request, TARGETS_BYTES_MAX, held::tryResize)));
            return BlockingCalls.runOn(workers, () -> readTargets(response.body()));
        } catch (RuntimeException e) {
            LOG.debug("event=prometheus-targets-failed server={}", server, e);
            return List.of();
        }
    }

    private static List<RawSeries> readTargets(String body) {
        List<RawSeries> targets = new ArrayList<>();
        for (JsonNode each : Json.tree(Bytes.utf8(body)).path("data").path("activeTargets")) {
            SortedMap<String, String> labels = new TreeMap<>();
            for (Map.Entry<String, JsonNode> label : each.path("labels").properties())
                labels.put(label.getKey(), label.getValue().asString(""));
            labels.put("pod_ip", each.path("scrapeUrl").asString("").replaceFirst(URL_WITH_HOST, "$1$2"));
            targets.add(new RawSeries(labels, List.of()));
        }
        return targets;
    }

    private static AttuneException describeSelection(PrometheusServer server, Throwable cause) {
        return cause instanceof AttuneException
                ? new AttuneException(ErrorCode.TOO_LARGE, "the result of Prometheus is too large")
                : new AttuneException(
                        ErrorCode.UNAVAILABLE, describe(server, cause).reading().missing());
    }

    private record CachedRules(long requestedNanos, CompletableFuture<AlertRules> result) {}

    /** Returns the alerting rules of an environment's server, which are cached briefly. A failure is part of the result. */
    AlertRules listAlertRules(String environment) {
        return findServer(environment)
                .map(server -> Futures.await(shareAlertRules(server)))
                .orElseGet(() -> AlertRules.unknown("no Prometheus is configured to list its rules"));
    }

    private synchronized CompletableFuture<AlertRules> shareAlertRules(PrometheusServer server) {
        rules.values().removeIf(each -> System.nanoTime() - each.requestedNanos > RULES_VALIDITY.toNanos());
        return rules.computeIfAbsent(server, absent -> new CachedRules(System.nanoTime(), fetchAlertRules(server)))
                .result;
    }

    private CompletableFuture<AlertRules> fetchAlertRules(PrometheusServer server) {
        HttpRequest.Builder request = createRequest(server, "rules?type=alert&exclude_alerts=true");
        return send(server, request.build(), RULES_BYTES_MAX, _ -> true)
                .thenApply(response -> AlertRules.parse(response.statusCode(), response.body()))
                .exceptionally(failure -> AlertRules.unknown("the rules of Prometheus could not be read ("
                        + Problems.unwrap(failure).getClass().getSimpleName() + ")"));
    }

    private static PrometheusResponse describe(PrometheusServer server, Throwable cause) {
        LOG.debug("event=prometheus-query-failed server={}", server, cause);
        if (cause instanceof HttpTimeoutException || cause instanceof TimeoutException)
            return PrometheusResponse.failure("Prometheus did not respond within " + TIMEOUT.toSeconds() + " s");
        if (cause instanceof AttuneException limit)
            return PrometheusResponse.failure(
                    limit.code() == ErrorCode.OVERLOADED
                            ? "too many large results arrived at once"
                            : "the result is too large (expected: one series; use sum or max)");
        if (cause instanceof SSLHandshakeException)
            return PrometheusResponse.failure("the TLS handshake with Prometheus failed; check --prometheus-ca: "
                    + PrometheusResponse.quote(String.valueOf(cause.getMessage())));
        return PrometheusResponse.failure(
                "Prometheus is unreachable (" + cause.getClass().getSimpleName() + ")");
    }

    private synchronized HttpClient http(PrometheusServer server) {
        return clients.computeIfAbsent(server.trust(), trust -> {
            HttpClient.Builder builder = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    // A redirect would carry the credentials to an address that no administrator configured.
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(TIMEOUT);
            trust.ifPresent(builder::sslContext);
            return builder.build();
        });
    }
}
