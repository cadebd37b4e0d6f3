package dev.attune.services.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.harness.rest.RestClient;
import dev.attune.http.Authorizer;
import dev.attune.http.HttpListener;
import dev.attune.http.HttpOptions;
import dev.attune.http.Json;
import dev.attune.http.LiveStreams;
import dev.attune.http.RouteTable;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.delivery.changes.ChangeRoutes;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.files.read.FileRoutes;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.guards.GuardProbe;
import dev.attune.services.instances.subscribe.SharedSubscriptions;
import dev.attune.services.instances.subscribe.routes.EffectiveRoutes;
import dev.attune.services.write.publish.CanaryRoutes;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.PublishRoutes;
import dev.attune.services.write.settings.SettingsRoutes;
import dev.attune.services.write.settings.SettingsService;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/**
 * The routes that write files, on an in-memory store and without a node. The tests of a class share the store, so each uses its own
 * environment. A caller's token is the name of its role.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
public abstract class InMemoryServerFixture {
    public final StoreKeyspace keyspace = new StoreKeyspace();
    private final Vertx vertx = Vertx.vertx();
    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final RestClient client = RestClient.ofPort(listen());

    private int listen() {
        Clock clock = Clock.systemUTC();
        Audit audit = new Audit(clock);
        KeyspaceClient store = new KeyspaceClient(keyspace);
        FileServices files = FileServices.create(keyspace, clock);
        RolloutParts rollouts = new RolloutParts(
                new RolloutNode.Dependencies(keyspace, workers, timer, () -> true, clock, MemoryBudget.ofHeap()),
                files.pipeline(),
                files.reader(),
                InstanceDirectory.ofSingleNode(keyspace, clock),
                audit,
                GuardCheck.NONE);

        RouteTable table = new RouteTable();
        new PublishRoutes(files.publisher(), files.reader()).mount(table);
        new FileRoutes(files.reader()).mount(table);
        new CanaryRoutes(files.canaries(), files.reader()).mount(table);
        new SettingsRoutes(new SettingsService(store, audit), files.pipeline().rules(), GuardProbe.NONE).mount(table);
        new ChangeRoutes(new ChangeService(store, files.pipeline(), rollouts.service(), audit, clock)).mount(table);
        new EffectiveRoutes(new SharedSubscriptions(keyspace, workers), files.reader()).mount(table);
        rollouts.mount(table);

        Authorizer authorizer = token -> CompletableFuture.completedFuture(
                token.map(role -> new Principal(role, Optional.of(Role.parse(role)), role))
                        .orElse(Principal.ANONYMOUS));
        return new HttpListener(vertx, table, authorizer, new LiveStreams())
                .listen(HttpOptions.loopback(0))
                .join();
    }

    @AfterAll
    final void stop() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
        timer.shutdownNow();
        workers.shutdownNow();
        keyspace.close();
    }

    public final HttpResponse<String> callAs(Role role, String method, String path, String body)
            throws IOException, InterruptedException {
        return client.withToken(role.word()).send(method, path, body);
    }

    /** Sends a request as the administrator. */
    public final HttpResponse<String> call(String method, String path, String body)
            throws IOException, InterruptedException {
        return callAs(Role.ADMIN, method, path, body);
    }

    /** Sends a PUT request that is an evident accident with this code, and asserts that it succeeds. */
    public final void putAccepting(String code, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response =
                client.withToken(Role.ADMIN.word()).accepting(code).send("PUT", path, body);
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isBetween(200, 299);
    }

    /** Sends a request as the administrator, asserts that it succeeds, and parses the response. */
    public final JsonNode callOk(String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = call(method, path, body);
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isBetween(200, 299);
        return json(response);
    }

    /** Parses the body of a response. An empty body becomes an empty object. */
    public static JsonNode json(HttpResponse<String> response) {
        return response.body().isEmpty() ? Json.object() : Json.tree(Bytes.utf8(response.body()));
    }
}
