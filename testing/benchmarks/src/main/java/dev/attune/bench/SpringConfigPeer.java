package dev.attune.bench;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.rest.RestClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Uses Spring Cloud Config's server through HTTP. The key {@code bench/NAME} is {@code NAME.properties}, and a write is a commit. */
final class SpringConfigPeer implements Peer {
    private final RestClient server;
    private final Path repository;

    SpringConfigPeer(String endpoint, Path repository) {
        this.server = RestClient.of(endpoint);
        this.repository = repository;
    }

    /** Commits the file, and reads it back, since the commit does not involve the server. Not thread-safe. */
    @Override
    public CompletableFuture<?> put(String key, byte[] value) {
        return Peer.callNow(() -> {
                    Files.write(repository.resolve(Peer.toApplication(key) + ".properties"), value);
                    ProcessLauncher.of("git", "add", ".").in(repository).runOrFail();
                    return ProcessLauncher.of("git", "-c", "user.name=bench", "-c", "user.email=bench@example.com")
                            .arguments("commit", "--allow-empty", "--message=load")
                            .in(repository)
                            .runOrFail();
                })
                .thenCompose(_ -> get(key));
    }

    /** Returns the size of the properties as lines of {@code key=value}. */
    @Override
    public CompletableFuture<Integer> get(String key) {
        return Peer.callNow(() -> server.json("GET", "/" + Peer.toApplication(key) + "/default", "")
                .at("/propertySources/0/source")
                .propertyStream()
                .mapToInt(each ->
                        each.getKey().length() + each.getValue().asString().length() + "=\n".length())
                .sum());
    }

    @Override
    public void watch(String key, Consumer<byte[]> changed, Consumer<Throwable> failed) {
        failed.accept(new UnsupportedOperationException("Spring Cloud Config does not push changes"));
    }

    @Override
    public void close() {
        // A RestClient has nothing to close.
    }
}
