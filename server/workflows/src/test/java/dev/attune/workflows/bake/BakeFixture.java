package dev.attune.workflows.bake;

import dev.attune.access.Principal;
import dev.attune.api.ApiValues;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.BakeSettings;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.health.work.InstanceReadings;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkOutcome;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.changes.WriteUndoer;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.secrets.SecretKeys;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.bake.HarmReport;
import dev.attune.services.instances.bake.OpenHarm;
import dev.attune.services.instances.traffic.TrafficSource;
import dev.attune.services.node.autopilot.Decided;
import dev.attune.services.node.autopilot.TuningSteps;
import dev.attune.services.notify.event.EventExtractor;
import dev.attune.services.notify.event.Notification;
import dev.attune.services.write.DryRuns;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.record.WriteRecords;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.signals.series.Steps;
import dev.attune.workflows.apply.ApplyService;
import dev.attune.workflows.history.HistoryQuery;
import dev.attune.workflows.history.HistoryService;
import dev.attune.workflows.history.RepeatService;
import dev.attune.workflows.history.UndoService;
import dev.attune.workflows.history.WriteFeed;
import dev.attune.workflows.history.WriteLabels;
import dev.attune.workflows.history.WriteSelector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;

/** A leader in virtual time, whose applications have three instances and behave as their keys say. Not thread-safe. */
final class BakeFixture implements TrafficSource, TuningSteps, AutoCloseable {
    static final Principal ADA = Callers.administrator("ada");
    static final Principal BO = Callers.administrator("bo");
    static final Coordinate ORDERS = new Coordinate("prod", "orders", "default", "a.properties");
    static final WriteOptions WHY = WriteOptions.because("");

    /** Instances whose requests hang, whatever their keys are. */
    final Set<String> stuck = new HashSet<>();

    final Set<String> reporting = new LinkedHashSet<>(List.of("orders"));
    final List<Notification> events = new ArrayList<>();
    /** Applications whose requests fail, whatever their keys are. */
    final Set<String> failing = new HashSet<>();

    boolean databaseDown;
    long refreshing;
    double databaseSeconds;
    final Set<String> connected = new LinkedHashSet<>(List.of("orders"));
    boolean revertsSteps = true;

    /** Whether the past of the applications is still being read from Prometheus. */
    boolean awaitsPast;

    /** How late the traffic shows a change of the keys. */
    long delayMillis;

    Optional<String> gap = Optional.empty();
    String instancePrefix = "i";
    int reportSeconds = 10;
    Optional<String> deployment = Optional.empty();

    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final StoreKeyspace keyspace = new StoreKeyspace();
    final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final Audit audit = new Audit(clock);
    private final AuditTrail trail = new AuditTrail(store, audit);
    private final AuditIndex index = WriteLabels.createIndex();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    final FileServices services;
    final PublishService files;
    final SettingsService settings = new SettingsService(store, audit);
    final UndoService undo;
    final ChangeService changes;
    final RepeatService repeat;
    final ApplyService apply;

    private final Map<String, TrafficLog> logs = new HashMap<>();
    private final Map<String, Map<String, String>> earlierKeys = new HashMap<>();
    private final Map<Long, Runnable> stepReverts = new HashMap<>();
    private BakeRunner runner;
    private long leadingSinceMillis = clock.millis();
    private long announcedRevision;

    BakeFixture(Path directory) throws IOException {
        Path keys = Files.writeString(
                directory.resolve("keys"), "k1 " + Base64.getEncoder().encodeToString(new byte[32]));
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
        Secrets secrets = new Secrets(SecretKeys.read(keys));
        services = FileServices.create(keyspace, clock, secrets, new PolicyTexts(), InstanceReader.NONE);
        files = services.publisher();
        WritePipeline pipeline = services.pipeline();
        var rollouts = new RolloutParts(
                new RolloutNode.Dependencies(keyspace, Runnable::run, timer, () -> false, clock, MemoryBudget.ofHeap()),
                pipeline,
                services.reader(),
                InstanceDirectory.ofSingleNode(keyspace, clock),
                audit,
                GuardCheck.NONE);
        changes = new ChangeService(store, pipeline, rollouts.service(), audit, clock);
        repeat = new RepeatService(store, pipeline, changes, rollouts.rollouts(), index);
        undo = new UndoService(store, pipeline, changes, rollouts.rollouts(), audit, index);
        apply = new ApplyService(
                keyspace,
                other -> FileServices.create(other, clock).pipeline(),
                services.declared(),
                secrets,
                settings,
                changes,
                audit,
                rollouts.service());
        runner = createRunner();
        files.publish(ADA, ORDERS, Bytes.utf8("status=200\nother=1\n"), WHY);
    }

    private BakeRunner createRunner() {
        return new BakeRunner(store, this, new WriteFeed(services.pipeline().rolloutIndex()), undo, this, clock);
    }

    /** Takes a step of the policy {@code tune}, and returns its revision. */
    long tune(String key, String value) {
        String before = readKeys("orders").getOrDefault(key, "");
        var metadata = new ReleaseMetadata("policy tune", "", clock.millis(), ReleaseMetadata.ANY_BASE).byPolicy();
        var edit = new FileEdit.EditKeys(ORDERS, ReleaseMetadata.ANY_BASE, List.of(KeyEdit.set(key, value)));
        PlannedWrites plan =
                new DryRuns(services.pipeline()).checkDraft(new Batch(List.of(edit), metadata, Clearance.FULL));
        List<Operation> writes = new ArrayList<>(plan.operations());
        writes.addAll(WriteRecords.attachImmediate(
                List.of(audit.record("policy tune", "tune.apply", ORDERS + " " + key, "")), plan));
        store.run(new Operation.Txn(plan.conditions(), writes, List.of()));
        stepReverts.put(plan.moves().get(0).after(), () -> tune(key, before));
        return store.readRevision(ReadLevel.LINEARIZABLE);
    }

    @Override
    public Optional<Decided> find(Principal caller, Coordinate file, long release) {
        return Optional.of(new Decided("tune", 7, 0, file, "", "", "", release));
    }

    @Override
    public boolean takeBack(Principal caller, Decided step, String reason) {
        if (revertsSteps)
            Objects.requireNonNull(stepReverts.get(step.release())).run();
        return revertsSteps;
    }

    void setBake(BakeSettings bake) {
        settings.updateEnvironment(
                ADA, "prod", old -> new EnvironmentSettings(0, null, 0, 0, null, false, null, null, null, bake));
    }

    void protect() {
        protect(List.of());
    }

    void protect(List<String> untestedKeys) {
        var delivery = new DeliveryDefaults(null, 2, true, Map.of("orders", untestedKeys));
        settings.updateEnvironment(
                ADA, "prod", old -> new EnvironmentSettings(0, null, 0, 0, null, false, delivery, null, null, null));
    }

    long set(Principal author, String key, String value) {
        return files.set(author, ORDERS, key, value, WHY).revision();
    }

    void undo(Principal author, long write) {
        undo.release(author, "prod", new WriteSelector.AtRevision(write), new WriteUndoer.Options("", false, null));
    }

    /** Loses the metrics, as a new leader does. */
    void changeLeader() {
        logs.clear();
        leadingSinceMillis = clock.millis();
        runner = createRunner();
    }

    void pass(int seconds) {
        for (int passed = 0; passed < seconds; passed += 5) {
            trail.seal();
            runner.runRound();
            collectEvents();
            if (now.getEpochSecond() % reportSeconds == 5) reporting.forEach(this::report);
            now = now.plusSeconds(5);
        }
    }

    private void report(String application) {
        earlierKeys.put(application + clock.millis(), readKeys(application));
        Map<String, String> keys = earlierKeys.getOrDefault(application + (clock.millis() - delayMillis), Map.of());
        TrafficLog log =
                logs.computeIfAbsent(application, absent -> new TrafficLog(steps(), steps().at(clock.millis())));
        log.advanceTo(steps().at(clock.millis()));
        for (int i = 0; i < 3; i++) {
            String instance = instancePrefix + i;
            boolean closed = "false".equals(keys.get("open")) || "off".equals(keys.get("flags.open.defaultVariant"));
            String status = databaseDown
                            || failing.contains(application)
                            || keys.getOrDefault("pool", "").equals("1")
                    ? "500"
                    : keys.getOrDefault(closed ? "closed" : "status", "200");
            double count = stuck.contains(instance) ? 0 : 30;
            log.add(
                    instance,
                    "GET /orders",
                    Work.of(
                            WorkOutcome.ofHttpStatus(status),
                            count,
                            count * (databaseSeconds + Double.parseDouble(keys.getOrDefault("seconds", "0.03")))));
            if (keys.containsKey("ready"))
                log.addState(
                        instance,
                        new InstanceReadings(0, 0, 1, keys.get("ready").equals("true") ? 0 : 1));
            if (keys.containsKey("error")) log.addError(keys.get("error"));
        }
    }

    Map<String, String> readKeys(String application) {
        return new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> {
            ImportGraph graph = new ImportGraph(view, "prod");
            Map<String, String> keys = new HashMap<>();
            graph.findUsedBy(application, (file, pointer) -> pointer.served())
                    .forEach((file, pointer) -> graph.readRelease(file, pointer.stable())
                            .ifPresent(each -> keys.putAll(each.keys(file.file(), NodeLimits.parsing()))));
            return keys;
        });
    }

    private void collectEvents() {
        long newest = announcedRevision;
        for (KeyValue each : store.range(HarmReport.ALL, ReadLevel.LINEARIZABLE)) {
            if (each.modRevision() <= announcedRevision) continue;
            newest = Math.max(newest, each.modRevision());
            EventExtractor.extract(each.modRevision(), List.of(new Event(each, null)), now)
                    .forEach(found -> events.add(found.notification()));
        }
        announcedRevision = newest;
    }

    List<String> listProblems() {
        return new OpenHarm(store)
                .find(clock.millis()).stream()
                        .map(each ->
                                each.finding().what() + " " + each.finding().next())
                        .toList();
    }

    HistoryPage.Write readWrite(long revision) {
        return readWrite("", revision);
    }

    HistoryPage.Write readWrite(String application, long revision) {
        return new HistoryService(store, services.pipeline().rolloutIndex(), index, clock)
                .list(ADA, new HistoryQuery("prod", application, "", "", 0, revision + 1, 1))
                .writes()
                .get(0);
    }

    /** Returns the results of a write as {@code application result: detail}. */
    List<String> readResults(long revision) {
        return ApiValues.orEmpty(readWrite(revision).bake()).stream()
                .map(each ->
                        each.application() + " " + each.result() + (each.detail() == null ? "" : ": " + each.detail()))
                .toList();
    }

    @Override
    public long readDelayMillis(InstanceScope application) {
        return delayMillis;
    }

    @Override
    public Steps steps() {
        return Steps.DEFAULT;
    }

    @Override
    public long sinceMillis() {
        return leadingSinceMillis;
    }

    @Override
    public List<InstanceScope> listReporting(long nowMillis) {
        return reporting.stream()
                .filter(logs::containsKey)
                .map(each -> new InstanceScope("prod", each))
                .toList();
    }

    @Override
    public List<InstanceScope> listConnected() {
        return connected.stream().map(each -> new InstanceScope("prod", each)).toList();
    }

    @Override
    public long countRefreshing(InstanceScope application) {
        return refreshing;
    }

    @Override
    public boolean isImported(InstanceScope application, long nowMillis) {
        return !reporting.contains(application.application()) && gap.isPresent();
    }

    @Override
    public boolean follow(InstanceScope application, long nowMillis) {
        return !awaitsPast;
    }

    @Override
    public Optional<String> findGap(InstanceScope application, long sinceMillis, long nowMillis) {
        return gap;
    }

    @Override
    public <T> T read(InstanceScope application, long nowMillis, Function<TrafficLog, T> reader) {
        TrafficLog log = logs.getOrDefault(application.application(), new TrafficLog(steps(), steps().at(nowMillis)));
        log.advanceTo(steps().at(nowMillis));
        return reader.apply(log);
    }

    @Override
    public Optional<String> findDeployment(InstanceScope application, long sinceMillis) {
        return deployment;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        keyspace.close();
    }
}
