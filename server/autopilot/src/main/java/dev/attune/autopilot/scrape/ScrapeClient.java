package dev.attune.autopilot.scrape;

import dev.attune.http.OutboundProxySelector;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Fetches the metrics endpoints of instances, within limits of time and memory. Thread-safe. */
final class ScrapeClient {
    private static final int BYTES_MAX = 8 << 20;
    private static final String ACCEPT =
            "application/openmetrics-text;version=1.0.0;q=0.9,text/plain;version=0.0.4;q=0.8";

    private final Duration timeout;

    // Created on first use, because it loads all of TLS, which most nodes do not need.
    private @Nullable HttpClient http;

    /** @param timeout the timeout of a whole scrape, from connecting to the last byte */
    ScrapeClient(Duration timeout) {

        this.timeout = timeout;
    }

    /**
     * Fetches a metrics endpoint. Fails unless a complete response with status 200 arrives in time.
     *
     * @param reserve returns whether there is memory for a body of this size
     */
    CompletableFuture<String> fetch(URI address, LongPredicate reserve) {
        HttpRequest request = HttpRequest.newBuilder(address)
                .timeout(timeout)
                .header("Accept", ACCEPT)
                .build();
        HttpClient client = http();
        long asked = System.nanoTime();
        return client.sendAsync(
                        request,
                        head -> new BoundedText(BYTES_MAX, timeout.minusNanos(System.nanoTime() - asked), reserve))
                .thenCompose(answer -> answer.statusCode() == 200
                        ? CompletableFuture.completedFuture(answer.body())
                        : CompletableFuture.failedFuture(new IOException("status " + answer.statusCode())));
    }

    private synchronized HttpClient http() {
        if (http == null)
            http = HttpClient.newBuilder()
                    .proxy(OutboundProxySelector.bypass())
                    // After an upgrade to HTTP/2, the JDK's client may never see the end of a large response.
                    .version(HttpClient.Version.HTTP_1_1)
                    // A redirect would lead to an address that nobody configured.
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(timeout)
                    .build();
        return http;
    }
}
