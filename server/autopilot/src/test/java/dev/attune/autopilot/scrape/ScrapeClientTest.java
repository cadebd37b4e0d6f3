package dev.attune.autopilot.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An instance that answers byte for byte as each test says. */
final class ScrapeClientTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final ServerSocket instance = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    ScrapeClientTest() throws IOException {
        instance.setSoTimeout((int) PATIENCE.toMillis());
    }

    @AfterEach
    void stop() throws IOException {
        instance.close();
    }

    private CompletableFuture<String> fetch(Duration timeout) {
        return new ScrapeClient(timeout)
                .fetch(URI.create("http://127.0.0.1:" + instance.getLocalPort() + "/metrics"), bytes -> true);
    }

    /** Returns the lines of the request. */
    private static List<String> answer(Socket asker, String status, int length, String body) throws IOException {
        asker.setSoTimeout((int) PATIENCE.toMillis());
        List<String> request = new BufferedReader(
                        new InputStreamReader(asker.getInputStream(), StandardCharsets.US_ASCII))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
        asker.getOutputStream()
                .write(("HTTP/1.1 " + status + "\r\nContent-Length: " + length + "\r\n\r\n" + body)
                        .getBytes(StandardCharsets.US_ASCII));
        return request;
    }

    @Test
    void page_isAskedForWithoutAnUpgrade() throws IOException {
        CompletableFuture<String> page = fetch(PATIENCE);

        try (Socket asker = instance.accept()) {
            assertThat(answer(asker, "200 OK", 4, "a 1\n"))
                    .startsWith("GET /metrics HTTP/1.1")
                    .noneMatch(line -> line.startsWith("Upgrade"));
            assertThat(page).succeedsWithin(PATIENCE).isEqualTo("a 1\n");
        }
    }

    @Test
    void otherStatus_isNoPage() throws IOException {
        CompletableFuture<String> page = fetch(PATIENCE);

        try (Socket asker = instance.accept()) {
            answer(asker, "503 Service Unavailable", 4, "a 1\n");
            assertThat(page).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("status 503");
        }
    }

    @Test
    void pageThatStopsHalfway_failsInTimeAndIsLetGo() throws IOException {
        CompletableFuture<String> page = fetch(Duration.ofSeconds(3));

        try (Socket asker = instance.accept()) {
            answer(asker, "200 OK", 100, "a 1\n");
            assertThat(page).failsWithin(PATIENCE).withThrowableOfType(ExecutionException.class);
            assertThat(asker.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void pageOfMoreThanEightMebibytes_isRefused() throws IOException {
        CompletableFuture<String> page = fetch(PATIENCE);
        int length = (8 << 20) + 1;

        try (Socket asker = instance.accept()) {
            answer(asker, "200 OK", length, "#".repeat(length));
            assertThat(page).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("more than 8388608 bytes");
        }
    }

    @Test
    void responseAboveTheSharedMemory_fails() throws IOException {
        CompletableFuture<String> page = new ScrapeClient(PATIENCE)
                .fetch(URI.create("http://127.0.0.1:" + instance.getLocalPort()), bytes -> bytes <= 1_000);
        try (Socket asker = instance.accept()) {
            answer(asker, "200 OK", 20_000, "#".repeat(20_000));
            assertThat(page).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("memory");
        }
    }
}
