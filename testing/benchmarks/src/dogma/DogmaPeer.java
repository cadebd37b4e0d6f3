import static java.nio.charset.StandardCharsets.UTF_8;

import com.linecorp.armeria.client.ClientFactory;
import com.linecorp.centraldogma.client.CentralDogma;
import com.linecorp.centraldogma.client.CentralDogmaRepository;
import com.linecorp.centraldogma.client.Watcher;
import com.linecorp.centraldogma.client.armeria.ArmeriaCentralDogmaBuilder;
import com.linecorp.centraldogma.common.Change;
import com.linecorp.centraldogma.common.ProjectExistsException;
import com.linecorp.centraldogma.common.Query;
import com.linecorp.centraldogma.common.RepositoryExistsException;
import dev.attune.bench.Peer;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Drives Central Dogma with its Java client. The key {@code bench/NAME} is a text file in the repository NAME. Commits to different
 * repositories run in parallel.
 */
public final class DogmaPeer implements Peer {
    private static final String PROJECT = "bench";
    private static final String FILE = "/app.properties";

    // The default factory would share one connection among all clients.
    private final ClientFactory connections = ClientFactory.builder().build();
    private final Map<String, CompletableFuture<?>> created = new ConcurrentHashMap<>();
    private final List<Watcher<String>> watchers = new CopyOnWriteArrayList<>();
    private final CentralDogma client;

    public DogmaPeer(int port) throws UnknownHostException {
        client = new ArmeriaCentralDogmaBuilder()
                .host("127.0.0.1", port)
                .clientFactory(connections)
                .build();
    }

    private static String toName(String key) {
        return key.substring(key.indexOf('/') + 1);
    }

    private CentralDogmaRepository findRepository(String key) {
        return client.forRepo(PROJECT, toName(key));
    }

    private CompletableFuture<?> createRepository(String key) {
        return client.createProject(PROJECT)
                .exceptionally(DogmaPeer::ignoreExisting)
                .thenCompose(project -> client.createRepository(PROJECT, toName(key)))
                .exceptionally(DogmaPeer::ignoreExisting);
    }

    private static <T> T ignoreExisting(Throwable error) {
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        if (cause instanceof ProjectExistsException || cause instanceof RepositoryExistsException) return null;
        throw new CompletionException(cause);
    }

    @Override
    public CompletableFuture<?> put(String key, byte[] value) {
        Change<String> change = Change.ofTextUpsert(FILE, new String(value, UTF_8));
        return created.computeIfAbsent(key, this::createRepository)
                .thenCompose(exists -> findRepository(key).commit("load", change).push());
    }

    @Override
    public CompletableFuture<Integer> get(String key) {
        return findRepository(key).file(Query.ofText(FILE)).get().thenApply(entry -> entry.content()
                .length());
    }

    @Override
    public void watch(String key, Consumer<byte[]> changed, Consumer<Throwable> failed) {
        // The watcher retries after every failure, and reports none.
        Watcher<String> watcher = findRepository(key).watcher(Query.ofText(FILE)).start();
        watchers.add(watcher);
        watcher.watch(text -> changed.accept(text.getBytes(UTF_8)));
    }

    @Override
    public void close() {
        watchers.forEach(Watcher::close);
        connections.closeAsync();
    }
}
