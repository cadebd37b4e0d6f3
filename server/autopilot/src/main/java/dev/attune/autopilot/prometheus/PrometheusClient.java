package dev.attune.autopilot.prometheus;

import dev.attune.autopilot.scrape.BoundedText;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.http.Problems;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.services.autopilot.PrometheusServer;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.PromQlTemplate;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends instant queries to the configured servers, within limits of time and size. Thread-safe. Calls do not wait for
 * the network, but the first one blocks while it creates the HTTP client and loads TLS.
 */
public final class PrometheusClient {
    private static final Logger LOG = LoggerFactory.getLogger(PrometheusClient.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int RESPONSE_BYTES_MAX = 64 << 10;

    private static final int RECEIVING_BYTES_MAX = 4 << 20;
    private static final int RULES_BYTES_MAX = 4 << 20;
    private static final Duration RULES_VALIDITY = Duration.ofSeconds(30);

    private final Map<PrometheusServer, CachedRules> rules = new HashMap<>();
    private final MemoryPool receiving = new MemoryPool("PromQL responses", () -> RECEIVING_BYTES_MAX);
    private volatile Map<String, PrometheusServer> servers = Map.of();
    // Created on first use, because it loads all of TLS.
    private @Nullable HttpClient http;

    /** Sets the servers by environment. */
    public void configure(Map<String, PrometheusServer> byEnvironment) {
        servers = Map.copyOf(byEnvironment);
    }

    /**
     * Fills the placeholders of the application and runs a query. The future never fails.
     *
     * @param instances the ids of the connected instances
     */
    CompletableFuture<PrometheusResponse> query(SignalScope scope, ExternalQuery query, Collection<String> instances) {
        PrometheusServer server =
                servers.getOrDefault(scope.environment(), servers.get(PrometheusServer.ANY_ENVIRONMENT));
        if (server == null)
            return CompletableFuture.completedFuture(PrometheusResponse.failure("no Prometheus is configured for "
                    + scope.environment() + "; an administrator starts every node with --prometheus URL"));
        String text = PromQlTemplate.fill(
                query.text(),
                Map.of(
                        "env",
                        scope.environment(),
                        "app",
                        scope.application(),
                        "instances",
                        PromQlTemplate.matchAny(instances)));
        String form = "query=" + URLEncoder.encode(text, StandardCharsets.UTF_8) + "&timeout=" + TIMEOUT.toSeconds()
                + (query.atMillis() == 0
                        ? ""
                        : "&time=" + BigDecimal.valueOf(query.atMillis(), 3).toPlainString());
        HttpRequest.Builder request = HttpRequest.newBuilder(server.queryAddress())
                .timeout(TIMEOUT)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
        server.headers().forEach(request::setHeader);
        Reservation held = receiving.reservation();
        return http().sendAsync(request.build(), head -> new BoundedText(RESPONSE_BYTES_MAX, TIMEOUT, held::tryResize))
                .thenApply(response -> PrometheusResponse.parse(response.statusCode(), response.body()))
                .whenComplete((response, failure) -> held.close())
                .exceptionally(failure -> describe(server, Problems.unwrap(failure)));
    }

    private record CachedRules(long requestedNanos, CompletableFuture<AlertRules> result) {}

    /** Returns the alerting rules of an environment's server, which are cached briefly. The future never fails. */
    synchronized CompletableFuture<AlertRules> listAlertRules(String environment) {
        PrometheusServer server = servers.getOrDefault(environment, servers.get(PrometheusServer.ANY_ENVIRONMENT));
        if (server == null)
            return CompletableFuture.completedFuture(
                    AlertRules.unknown("no Prometheus is configured to list its rules"));
        rules.values().removeIf(each -> System.nanoTime() - each.requestedNanos > RULES_VALIDITY.toNanos());
        return rules.computeIfAbsent(server, absent -> new CachedRules(System.nanoTime(), fetchAlertRules(server)))
                .result;
    }

    private CompletableFuture<AlertRules> fetchAlertRules(PrometheusServer server) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        server.queryAddress().resolve("rules?type=alert&exclude_alerts=true"))
                .timeout(TIMEOUT);
        server.headers().forEach(request::setHeader);
        return http().sendAsync(request.build(), head -> new BoundedText(RULES_BYTES_MAX, TIMEOUT))
                .thenApply(response -> AlertRules.parse(response.statusCode(), response.body()))
                .exceptionally(failure -> AlertRules.unknown("the rules of Prometheus could not be read ("
                        + Problems.unwrap(failure).getClass().getSimpleName() + ")"));
    }

    private static PrometheusResponse describe(PrometheusServer server, Throwable cause) {
        LOG.debug("event=prometheus-query-failed server={}", server, cause);
        if (cause instanceof HttpTimeoutException || cause instanceof TimeoutException)
            return PrometheusResponse.failure("Prometheus did not respond within " + TIMEOUT.toSeconds() + " s");
        if (String.valueOf(cause.getMessage()).contains(BoundedText.NO_MEMORY))
            return PrometheusResponse.failure("too many large results arrived at once");
        if (String.valueOf(cause.getMessage()).contains(BoundedText.TOO_LARGE))
            return PrometheusResponse.failure("the result is too large (expected: one series; use sum or max)");
        return PrometheusResponse.failure(
                "Prometheus is unreachable (" + cause.getClass().getSimpleName() + ")");
    }

    private synchronized HttpClient http() {
        if (http == null)
            http = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    // A redirect would carry the credentials to an address that no administrator configured.
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(TIMEOUT)
                    .build();
        return http;
    }
}
