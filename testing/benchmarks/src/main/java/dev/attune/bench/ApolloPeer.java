package dev.attune.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Uses Apollo through HTTP, with the requests of its portal and its Java client. That client exists once in a JVM, so it cannot stand for
 * several instances. The key {@code bench/NAME} is one item of the application NAME, which is how Apollo stores a file.
 */
final class ApolloPeer implements Peer {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String USER = "bench";
    private static final int NOT_MODIFIED = 304;

    private final RestClient config;
    private final RestClient admin;
    private final Map<String, Long> itemIds = new ConcurrentHashMap<>();
    private final ExecutorService instances = Executors.newVirtualThreadPerTaskExecutor();

    ApolloPeer(String configService, String adminService) {
        // The server holds a long poll for a minute.
        config = RestClient.of(configService).withTimeout(Duration.ofSeconds(90));
        admin = RestClient.of(adminService).withHeader("Content-Type", "application/json");
    }

    @Override
    public int pollMillis() {
        return 1_000;
    }

    @Override
    public CompletableFuture<?> put(String key, byte[] value) {
        String app = Peer.toApplication(key);
        String namespace = "/apps/" + app + "/clusters/default/namespaces/application";
        String item = JSON.writeValueAsString(Map.of(
                "key",
                "content",
                "value",
                new String(value, UTF_8),
                "dataChangeCreatedBy",
                USER,
                "dataChangeLastModifiedBy",
                USER));
        return Peer.callNow(() -> {
            Long id = itemIds.get(app);
            if (id == null) {
                admin.call("POST", "/apps", """
                        {"appId": "%1$s", "name": "%1$s", "orgId": "%2$s", "orgName": "%2$s", "ownerName": "%2$s",
                         "ownerEmail": "%2$s@example.com", "dataChangeCreatedBy": "%2$s"}""".formatted(app, USER));
                itemIds.put(
                        app,
                        admin.json("POST", namespace + "/items", item)
                                .path("id")
                                .asLong());
            } else admin.call("PUT", namespace + "/items/" + id, item);
            return admin.call("POST", namespace + "/releases?name=load&operator=" + USER, "");
        });
    }

    @Override
    public CompletableFuture<Integer> get(String key) {
        return Peer.callNow(() -> read(Peer.toApplication(key), "").length);
    }

    private byte[] read(String app, String query) throws IOException, InterruptedException {
        return config.json("GET", "/configs/" + app + "/default/application" + query, "")
                .at("/configurations/content")
                .asString()
                .getBytes(UTF_8);
    }

    @Override
    public void watch(String key, Consumer<byte[]> changed, Consumer<Throwable> failed) {
        String app = Peer.toApplication(key);
        long first = Peer.callNow(() -> awaitRelease(app, -1, content -> {})).join();
        instances.execute(() -> {
            try {
                long seen = first;
                while (!instances.isShutdown()) seen = awaitRelease(app, seen, changed);
            } catch (IOException | InterruptedException | RuntimeException e) {
                if (!instances.isShutdown()) failed.accept(e);
            }
        });
    }

    /** Makes one long poll, reads the file if it has changed, and returns the newest notification's ID. */
    private long awaitRelease(String app, long seen, Consumer<byte[]> changed)
            throws IOException, InterruptedException {
        HttpResponse<String> response = config.get("/notifications/v2?cluster=default&appId=" + app + "&notifications="
                + encode(List.of(Map.of("namespaceName", "application", "notificationId", seen))));
        if (response.statusCode() == NOT_MODIFIED) return seen;
        JsonNode notification = JSON.readTree(response.body()).required(0);
        changed.accept(read(app, "?messages=" + encode(notification.path("messages"))));
        return notification.path("notificationId").asLong();
    }

    private static String encode(Object value) {
        return URLEncoder.encode(JSON.writeValueAsString(value), UTF_8);
    }

    @Override
    public void close() {
        instances.shutdownNow();
    }
}
