package dev.attune.facades;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.format.Format;
import dev.attune.harness.rest.RestClient;
import dev.attune.http.Authorizer;
import dev.attune.http.HttpListener;
import dev.attune.http.HttpOptions;
import dev.attune.http.LiveStreams;
import dev.attune.http.RouteTable;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.auth.AccessKeys;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.OneLease;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.secrets.SecretKeys;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.subscribe.SharedSubscriptions;
import dev.attune.services.node.facade.ClusterView;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.services.node.facade.Services;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.settings.SettingsService;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A protocol over a store in memory. Callers show a role's word as their token; who shows nothing may nothing.
 */
public final class RunningFacade implements AutoCloseable {
    public static final Principal ADMIN = new Principal("admin", Optional.of(Role.ADMIN), "admin");

    public final StoreKeyspace keyspace = new StoreKeyspace();
    public final LiveStreams streams = new LiveStreams();
    public final FileServices files;
    public final SettingsService fileSettings;
    /** The clients that the list of instances would show. */
    public final List<InstanceSpec> listed = new CopyOnWriteArrayList<>();

    /** Those of them that wait for changes. */
    public final Set<InstanceSpec> listening = ConcurrentHashMap.newKeySet();

    private final Vertx vertx = Vertx.vertx();
    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<HttpListener> listeners = new ArrayList<>();
    private final Map<Integer, Integer> ports = new TreeMap<>();
    private final RestClient client;
    private volatile boolean leaderKnown = true;

    public RunningFacade(ForeignProtocol protocol, Path directory) throws IOException {
        this(protocol, directory, Map.of());
    }

    /** @param options override the protocol's default settings; {@code anonymous} names the role of callers without a token */
    public RunningFacade(ForeignProtocol protocol, Path directory, Map<String, String> options) throws IOException {
        Map<String, String> settings = new TreeMap<>(protocol.settings());
        settings.putAll(options);
        Clock clock = Clock.systemUTC();
        Audit audit = new Audit(clock);
        Secrets secrets = new Secrets(SecretKeys.read(secretKeys(directory)));
        files = FileServices.create(keyspace, clock, secrets, new PolicyTexts(), InstanceReader.NONE);

        fileSettings = new SettingsService(new KeyspaceClient(keyspace), audit);
        RolloutNode.Dependencies given =
                new RolloutNode.Dependencies(keyspace, workers, timer, () -> false, clock, MemoryBudget.ofHeap());
        InstanceDirectory instances = InstanceDirectory.ofSingleNode(keyspace, clock);
        RolloutParts rollouts =
                new RolloutParts(given, files.pipeline(), files.reader(), instances, audit, GuardCheck.NONE);
        Authorizer authorizer = token -> token.or(() -> Optional.ofNullable(options.get("anonymous")))
                .map(RunningFacade::caller)
                .orElseGet(() -> CompletableFuture.completedFuture(Principal.ANONYMOUS));
        Services services = new Services(
                authorizer,
                new AccessKeys(new KeyspaceClient(keyspace), secrets, new TokenService(keyspace, clock)),
                new KeyService(keyspace, new OneLease(), audit, streams.memory()),
                files.reader(),
                files.publisher(),
                files.canaries(),
                new ChangeService(new KeyspaceClient(keyspace), files.pipeline(), rollouts.service(), audit, clock),
                fileSettings,
                new SharedSubscriptions(keyspace, workers, secrets),
                this::listInstance,
                new Services.LocalNode(vertx, streams, () -> leaderKnown, this::viewCluster, workers));
        for (Map.Entry<Integer, RouteTable> each :
                protocol.serve(settings, services).entrySet()) {
            HttpListener listener = new HttpListener(vertx, each.getValue(), authorizer, streams);
            listeners.add(listener);
            ports.put(
                    each.getKey(),
                    listener.listen(HttpOptions.loopback(0))
                            .orTimeout(1, TimeUnit.MINUTES)
                            .join());
        }
        client = RestClient.ofPort(port(0)).withHttp2();
    }

    private InstanceRegistry.Entry listInstance(Principal caller, InstanceSpec spec, Set<String> files, boolean votes) {
        listed.add(spec);
        return new InstanceRegistry.Entry() {
            @Override
            public void offered(ConfigUpdate update) {}

            @Override
            public void report(List<ClientFrame.FileState> states, List<String> readKeys) {}

            @Override
            public void setListening(boolean listens) {
                if (listens) listening.add(spec);
                else listening.remove(spec);
            }

            @Override
            public void left() {
                listening.remove(spec);
                listed.remove(spec);
            }
        };
    }

    /** Fills a share, including its reserve for small amounts, and returns the action that frees it. */
    public static Runnable fill(MemoryPool share) {
        List<Reservation> held = new ArrayList<>();
        for (long bytes = 0; bytes <= share.idleLimit(); bytes += MemoryPool.SMALL_BYTES) held.add(share.reservation());
        held.forEach(each -> each.resize(MemoryPool.SMALL_BYTES));
        return () -> held.forEach(Reservation::close);
    }

    /** Sets whether the node reaches a majority, and so knows a leader. */
    public void setLeaderKnown(boolean known) {
        leaderKnown = known;
        keyspace.majorityLost(!known);
    }

    private ClusterView viewCluster() {
        return new ClusterView(
                "n1",
                leaderKnown ? Optional.of("n2") : Optional.empty(),
                List.of(new ClusterView.Peer("n1", "n1:7421", false), new ClusterView.Peer("n2", "n2:7421", false)),
                keyspace.revision());
    }

    private static Path secretKeys(Path directory) throws IOException {
        Path file = directory.resolve("secret-keys");
        java.nio.file.Files.createFile(
                file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return java.nio.file.Files.writeString(file, "k1 " + Base64.getEncoder().encodeToString(new byte[32]) + "\n");
    }

    private static CompletableFuture<Principal> caller(String token) {
        for (Role each : Role.values())
            if (each.word().equals(token))
                return CompletableFuture.completedFuture(new Principal(token, Optional.of(each), token));
        return CompletableFuture.failedFuture(new AttuneException(ErrorCode.UNAUTHENTICATED, "unknown token"));
    }

    /** Releases a content in the environment {@code prod}. */
    public void release(String application, String file, String content) {
        publish(application, file, Bytes.utf8(content), WriteOptions.because(""));
    }

    /** Releases a binary file in the environment {@code prod}. */
    public void release(String application, String file, Bytes content) {
        publish(application, file, content, WriteOptions.because("").withFormat(Format.BINARY));
    }

    private void publish(String application, String file, Bytes content, WriteOptions edit) {
        files.publisher()
                .publish(ADMIN, new Coordinate("prod", application, Coordinate.DEFAULT_CLUSTER, file), content, edit);
    }

    /** The port of the listener that is this much above the first. */
    public int port(int above) {
        return Optional.ofNullable(ports.get(above)).orElseThrow();
    }

    /** Status and body of a call on the first listener, for instance {@code 200 true}. */
    public String call(String method, String path, String body, String... headers) throws Exception {
        HttpResponse<String> answer = send(method, path, body, headers).get(30, TimeUnit.SECONDS);
        return answer.statusCode() + " " + answer.body();
    }

    /** Sends a request to the first listener without waiting for the response. */
    public CompletableFuture<HttpResponse<String>> send(String method, String path, String body, String... headers) {
        return client.withHeaders(headers).sendAsync(method, path, body);
    }

    /** Names and values as a form. */
    public static String form(String... pairs) {
        StringBuilder form = new StringBuilder();
        for (int i = 0; i < pairs.length; i += 2)
            form.append(i == 0 ? "" : "&")
                    .append(pairs[i])
                    .append('=')
                    .append(URLEncoder.encode(pairs[i + 1], StandardCharsets.UTF_8));
        return form.toString();
    }

    @Override
    public void close() {
        listeners.forEach(each -> each.shutdown(Duration.ZERO).join());
        vertx.close().toCompletionStage().toCompletableFuture().join();
        keyspace.close();
        workers.shutdownNow();
        timer.shutdownNow();
    }
}
