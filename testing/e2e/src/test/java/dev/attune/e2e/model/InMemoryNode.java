package dev.attune.e2e.model;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.autopilot.tuning.engine.TuningMetrics;
import dev.attune.autopilot.tuning.engine.TuningServices;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.DirectCaller;
import dev.attune.http.Json;
import dev.attune.http.RouteTable;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.delivery.SteppedProtection;
import dev.attune.services.delivery.changes.ChangeRoutes;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.changes.TimeRollbackRoutes;
import dev.attune.services.delivery.changes.TimeRollbackService;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.RolloutService;
import dev.attune.services.delivery.rollouts.SteppedRollouts;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.read.FileRoutes;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.ReportingInstances;
import dev.attune.services.instances.guards.GuardProbe;
import dev.attune.services.write.InstanceDelivery;
import dev.attune.services.write.publish.CanaryRoutes;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.PublishRoutes;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.settings.SettingsRoutes;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.services.write.stops.StoppedWrite;
import dev.attune.store.Command;
import dev.attune.workflows.apply.ApplyRoutes;
import dev.attune.workflows.apply.ApplyService;
import dev.attune.workflows.drafts.DraftRoutes;
import dev.attune.workflows.drafts.DraftService;
import dev.attune.workflows.history.HistoryService;
import dev.attune.workflows.history.RepeatRoutes;
import dev.attune.workflows.history.RepeatService;
import dev.attune.workflows.history.UndoRoutes;
import dev.attune.workflows.history.UndoService;
import dev.attune.workflows.history.WriteHistoryRoutes;
import dev.attune.workflows.history.WriteLabels;
import dev.attune.workflows.promotion.PromotionRoutes;
import dev.attune.workflows.promotion.PromotionService;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The real services and their routes on an in-memory store. Time, rollouts and the policy move only when they are told to. */
final class InMemoryNode {
    static final String ENVIRONMENT = "prod";
    static final long START_MILLIS = 1_800_000_000_000L;
    static final Principal OPERATOR = new Principal("operator", Optional.of(Role.ADMIN), "operator");

    private static final PolicyTexts POLICY_TEXTS = new PolicyTexts();

    private final RouteTable routes = new RouteTable();
    final AtomicLong millis = new AtomicLong(START_MILLIS);
    final Clock clock = ((InstantSource) () -> Instant.ofEpochMilli(millis.get())).withZone(ZoneOffset.UTC);
    private final StoreKeyspace keyspace = StoreKeyspace.onCallingThreads();
    final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final Audit audit = new Audit(clock);
    private final AuditIndex auditIndex = WriteLabels.createIndex();
    private final InstanceDirectory directory = InstanceDirectory.ofSingleNode(keyspace, clock);
    final SteppedRollouts rollouts = new SteppedRollouts(store, directory, audit, clock).deferringOverridden();
    final SteppedProtection protection = new SteppedProtection(keyspace, directory, audit);
    final SteppedPolicy policy;

    final HistoryService history;
    final RolloutService rolloutService;
    final ChangeService changes;
    private final Secrets secrets;
    private final InstanceDelivery delivery;
    private final ReportingInstances instances = new ReportingInstances(directory);
    private final DirectCaller requests;
    private boolean settles = true;
    private String accepted = "";
    private @Nullable Consumer<String> observer;

    /** @param protects whether a protected environment gets canary stages; see {@link SteppedProtection} */
    InMemoryNode(DirectCaller requests, Secrets secrets, ScheduledExecutorService timer, boolean protects) {
        this.delivery = protects ? protection : SteppedRollouts.createDelivery(keyspace, clock);
        this.requests = requests;
        this.secrets = secrets;
        FileServices files = createFileServices(keyspace);
        RolloutParts parts = new RolloutParts(
                new RolloutNode.Dependencies(keyspace, Runnable::run, timer, () -> true, clock, MemoryBudget.ofHeap()),
                files.pipeline(),
                files.reader(),
                directory,
                audit,
                (environment, applications, guards) -> {});

        history = new HistoryService(store, files.pipeline().rolloutIndex(), auditIndex, clock);
        policy = new SteppedPolicy(
                millis,
                files.publisher(),
                signals -> new TuningServices(
                        store,
                        this::listInstances,
                        files.pipeline(),
                        parts.service(),
                        audit,
                        signals,
                        files.policyCache(),
                        new TuningMetrics(),
                        clock));
        rolloutService = parts.rollouts();
        changes = new ChangeService(store, files.pipeline(), parts.service(), audit, clock);
        rollouts.startQueuedThrough(files.pipeline());
        mount(files, parts);
    }

    private void mount(FileServices files, RolloutParts parts) {
        SettingsService settings = new SettingsService(store, audit);
        new FileRoutes(files.reader()).mount(routes);
        new PublishRoutes(files.publisher(), files.reader()).mount(routes);
        new CanaryRoutes(files.canaries(), files.reader()).mount(routes);
        new SettingsRoutes(settings, files.pipeline().rules(), GuardProbe.NONE).mount(routes);
        SteppedRollouts.mountRoutes(parts, routes);
        new ChangeRoutes(changes).mount(routes);
        new DraftRoutes(new DraftService(store, files.reader())).mount(routes);
        new TimeRollbackRoutes(new TimeRollbackService(store, files.pipeline(), changes, audit)).mount(routes);
        new UndoRoutes(new UndoService(store, files.pipeline(), changes, parts.rollouts(), audit, auditIndex))
                .mount(routes);
        new WriteHistoryRoutes(history).mount(routes);
        new RepeatRoutes(new RepeatService(store, files.pipeline(), changes, parts.rollouts(), auditIndex))
                .mount(routes);
        new ApplyRoutes(new ApplyService(
                        keyspace,
                        other -> createFileServices(other).pipeline(),
                        files.declared(),
                        secrets,
                        settings,
                        changes,
                        audit,
                        parts.service()))
                .mount(routes);
        new PromotionRoutes(new PromotionService(store, files, settings, changes, secrets, audit, parts.service()))
                .mount(routes);
    }

    private FileServices createFileServices(Keyspace on) {
        return FileServices.create(on, clock, secrets, POLICY_TEXTS, this::listInstances, delivery);
    }

    private FleetView<List<InstanceRecord>> listInstances(String environment, String application, ReadLevel level) {
        return directory.listRecords(environment, application, level);
    }

    /** Serves an administrator's request. The rollouts move on before the response, so no client has to wait for them. */
    DirectCaller.Result call(String caller, String method, URI uri, byte[] body) {
        if (observer != null) observer.accept(DirectCaller.findOperation(routes, method, uri));
        long before = keyspace.revision();
        DirectCaller.Result result = requests.call(
                routes, new Principal(caller, Optional.of(Role.ADMIN), caller), method, uri, accepted, body);
        if (keyspace.revision() != before && settles) settle();
        return result;
    }

    /** Makes all later requests accept the accidents with these codes, separated by commas. */
    void accept(String codes) {
        accepted = codes;
    }

    /** Passes the operation id of each later request to an observer, before the request is served. */
    void beforeEachRequest(Consumer<String> next) {
        observer = next;
    }

    /** Leaves the rollouts of later requests as they were stored, as a busy leader does. */
    void stopSettling() {
        settles = false;
    }

    /** Sends a request to a path below the environment. */
    Response send(String caller, String method, String path, String body) {
        DirectCaller.Result result = call(
                caller,
                method,
                URI.create("/api/v1/envs/" + ENVIRONMENT + path),
                body.getBytes(StandardCharsets.UTF_8));
        return result.status() < 300
                ? new Response(true, result.body().toUtf8())
                : new Response(false, Json.tree(result.body()).path("detail").asString());
    }

    static InstanceSpec describe(Instance instance) {
        String id = instance.toString();
        return new InstanceSpec(id, ENVIRONMENT, instance.app.toString(), "default", "", "", Map.of("name", id));
    }

    /** Records that all instances are connected, and have applied their releases. */
    void reportInstances() {
        for (Instance instance : Instance.values()) report(instance);
    }

    private void report(Instance instance) {
        InstanceSpec spec = describe(instance);
        long release = readPointer(instance.app).releaseFor(spec);
        instances.report(spec, new ClientFrame.FileState(instance.app.file, release, true, ""));
    }

    /** Returns the record by which subscriptions choose the release of an instance. */
    Pointer readPointer(App app) {
        return Pointer.decode(
                store.one(FileKeys.pointer(locate(app)), ReadLevel.LINEARIZABLE).orElseThrow());
    }

    /** Returns the release of any file that an instance gets. */
    Optional<Release> findServed(Instance instance, String name) {
        Coordinate file = new Coordinate(ENVIRONMENT, instance.app.toString(), "default", name);
        return store.one(FileKeys.pointer(file), ReadLevel.LINEARIZABLE)
                .map(stored -> Pointer.decode(stored).releaseFor(describe(instance)))
                .filter(number -> number > 0)
                .flatMap(number -> store.one(FileKeys.release(file, number), ReadLevel.LINEARIZABLE))
                .map(stored -> StoredRelease.decode(stored).release());
    }

    String readText(App app, long release) {
        return StoredRelease.decode(store.one(FileKeys.release(locate(app), release), ReadLevel.LINEARIZABLE)
                        .orElseThrow())
                .release()
                .text()
                .toUtf8();
    }

    Response pin(int value, String message) {
        try {
            policy.overrides.pin(
                    OPERATOR, locate(App.SHOP), Key.POOL.toString(), Optional.of(Integer.toString(value)), 0, message);
            return Response.OK;
        } catch (AttuneException e) {
            return new Response(false, String.valueOf(e.getMessage()));
        }
    }

    Response unpin() {
        policy.overrides.unpin(OPERATOR, ENVIRONMENT, App.SHOP.toString(), Key.POOL.toString());
        return Response.OK;
    }

    int readDeclared(Key key, int current) {
        return Integer.parseInt(
                DeclaredValues.findDeclared(store, locate(key.app), key.toString(), Integer.toString(current)));
    }

    String decrypt(String password) {
        return secrets.reveal(locate(App.SHOP), password, OPERATOR.rights());
    }

    private static Coordinate locate(App app) {
        return new Coordinate(ENVIRONMENT, app.toString(), "default", app.file);
    }

    List<KeyValue> listStopped(App app) {
        return store.range(StoppedWrite.of(locate(app)), ReadLevel.LINEARIZABLE);
    }

    /** Releases a content that was made from a base release. */
    void publish(App app, String content, long base) {
        createFileServices(keyspace)
                .publisher()
                .publish(OPERATOR, locate(app), Bytes.utf8(content), new WriteOptions("", base));
        settle();
    }

    void put(Bytes key, Bytes value) {
        keyspace.write(new Command.Mutate(null, Operation.Put.of(key, value))).join();
    }

    boolean hasKey(Bytes key) {
        return store.one(key, ReadLevel.LINEARIZABLE).isPresent();
    }

    /** Moves the rollouts on as far as they go, with instances that apply everything. */
    void settle() {
        rollouts.settle(ENVIRONMENT, Set.of());
    }
}
