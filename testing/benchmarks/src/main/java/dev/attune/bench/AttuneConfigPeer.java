package dev.attune.bench;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Uses Attune as a config server. The key {@code bench/NAME} is the file of the application NAME, a write has the default strategy, and a
 * watcher is an instance that votes. Each file must have only one writer.
 */
final class AttuneConfigPeer implements Peer {
    private static final String ENVIRONMENT = "bench";
    private static final String FILE = "app.properties";

    private final AttuneClient client;
    private final Map<String, Long> releases = new ConcurrentHashMap<>();

    AttuneConfigPeer(List<String> endpoints, String token) {
        client = AttuneClient.builder()
                .endpoints(endpoints)
                .token(token)
                .snapshotDirectory(null)
                .build();
    }

    private static Coordinate toFile(String key) {
        return new Coordinate(ENVIRONMENT, Peer.toApplication(key), "default", FILE);
    }

    @Override
    public CompletableFuture<?> put(String key, byte[] value) {
        return client.files()
                .publish(toFile(key), Bytes.copyOf(value), "load", releases.getOrDefault(key, 0L))
                .thenAccept(published -> releases.put(key, published.release().number()));
    }

    @Override
    public CompletableFuture<Integer> get(String key) {
        return client.files()
                .read(toFile(key))
                .thenApply(found -> found.release().text().size());
    }

    @Override
    public void watch(String key, Consumer<byte[]> changed, Consumer<Throwable> failed) {
        // The client closes its configs when it is closed.
        Config config = client.optional()
                .config(InstanceSpec.of(UUID.randomUUID().toString(), ENVIRONMENT, Peer.toApplication(key)));
        var unused = config.onChange(change -> config.text(FILE).ifPresent(text -> changed.accept(text.toArray())));
    }

    @Override
    public void close() {
        client.close();
    }
}
