package dev.attune.e2e.days;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.api.overview.HarmList;
import dev.attune.api.overview.HistoryPage;
import dev.attune.autopilot.prometheus.AlertNotification;
import dev.attune.autopilot.prometheus.AlertService;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.ProtectionGuard;
import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.http.RouteTable;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.CheckedDelivery;
import dev.attune.services.delivery.ImpatientDelivery;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.crashes.CrashDetector;
import dev.attune.services.delivery.crashes.LostConnections;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.delivery.votes.LocalVoters;
import dev.attune.services.delivery.votes.VotePeers;
import dev.attune.services.delivery.votes.VoterCensus;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.FileUseRecorder;
import dev.attune.services.instances.InstanceAnnouncer;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstancePeers;
import dev.attune.services.instances.Instances;
import dev.attune.services.instances.VoterPresence;
import dev.attune.services.instances.bake.OpenHarm;
import dev.attune.services.instances.subscribe.SharedSubscriptions;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.services.node.autopilot.Autopilot;
import dev.attune.services.node.autopilot.AutopilotProvider;
import dev.attune.services.node.autopilot.InstanceMetricSink;
import dev.attune.services.node.autopilot.PeerChannel;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.signals.series.Steps;
import dev.attune.workflows.bake.BakeRunner;
import dev.attune.workflows.bake.HarmService;
import dev.attune.workflows.history.HistoryQuery;
import dev.attune.workflows.history.HistoryService;
import dev.attune.workflows.history.UndoService;
import dev.attune.workflows.history.WriteFeed;
import dev.attune.workflows.history.WriteLabels;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A single node without listeners and disks, wired as the product wires it. The environment of the shop is protected, with the defaults. */
final class VirtualLeader implements VotePeers, VoterCensus.Members, PeerChannel {
    static final Coordinate FILE = new Coordinate("prod", "shop", "default", "app.properties");
    static final Coordinate FLAGS = new Coordinate("prod", "flags", "default", "flags.json");
    static final Principal OPERATOR = administrator("operator");

    private static final MemberId SELF = new MemberId("n1");
    private static final LogStatus LEADING =
            new LogStatus(SELF, LogStatus.Role.LEADER, Optional.of(SELF), 1, 1, 1, 1, 1, Membership.voters(SELF));
    private static final PolicyTexts POLICIES = new PolicyTexts();
    // A node runs most tasks every second, but they have news only once in a metric step.
    private static final long ROUND_SECONDS = 5;

    final SubscriptionService subscriptions;
    final InstanceDirectory directory;
    final Voters voters;
    final InstanceMetricSink metrics;

    private final VirtualTime time;
    private final InlineKeyspace keyspace = new InlineKeyspace();
    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final MemoryBudget memory = MemoryBudget.ofHeap();
    private final LocalVoters local = new LocalVoters(memory.rollouts());
    private final AuditIndex index = WriteLabels.createIndex();
    private final Clock clock;
    private final Audit audit;
    private final VoterCensus census;
    private final FileServices files;
    private final Autopilot autopilot;

    VirtualLeader(VirtualTime time, String content, DayFlag flag) {
        this.time = time;
        clock = time.clock();
        audit = new Audit(clock);
        directory = new InstanceDirectory(
                new Instances(SELF.value(), clock, memory),
                InstancePeers.NONE,
                keyspace,
                time.workers(),
                time.workers());
        census = new VoterCensus(
                SELF.value(),
                this,
                scope -> local.findPresence(scope) != VoterPresence.NONE,
                time.workers(),
                this::readNanos);
        census.tick();
        InstanceReader instances =
                (environment, application, level) -> directory.listRecords(environment, application, level);
        CheckedDelivery delivery = ImpatientDelivery.create(
                new CheckedDelivery.Dependencies(keyspace, keyspace::keepAlive, directory, audit, memory, this::survey),
                local,
                this);
        files = FileServices.create(keyspace, clock, Secrets.none(), POLICIES, instances, delivery);
        autopilot = AutopilotProvider.load()
                .create(
                        new AutopilotProvider.Host(
                                time.workers(),
                                time.workers(),
                                time.timer(),
                                () -> LEADING,
                                this,
                                memory,
                                clock,
                                Steps.DEFAULT),
                        new AutopilotProvider.Sources(keyspace, files, POLICIES, directory, instances));
        metrics = autopilot.metricSink();
        subscriptions = new SharedSubscriptions(keyspace, time.workers(), Secrets.none(), memory);
        LostConnections lost = new LostConnections(clock);
        voters = lost.inFrontOf(local.inFrontOf(startRollouts().voters()));
        every(ROUND_SECONDS, delivery::adoptAbandonedWrites);
        every(
                CrashDetector.ROUND_SECONDS,
                new CrashDetector(store, directory, lost, _ -> List.of(), () -> false, clock)::runRound);
        var announcer =
                new InstanceAnnouncer(directory.local(), local::findPresence, keyspace, keyspace, false, time::millis);
        every(1, () -> announcer.tick());

        files.publisher().publish(OPERATOR, FILE, Bytes.utf8(content), WriteOptions.because(""));
        if (flag.write() >= 0) addFlags(flag.path());
        var protection = new DeliveryDefaults(null, 2, true, Map.of());
        new SettingsService(store, audit)
                .updateEnvironment(
                        OPERATOR,
                        FILE.environment(),
                        _ -> new EnvironmentSettings(0, null, 0, 0, null, false, protection, null, null, null));
    }

    private void addFlags(DayFlag.Path path) {
        setFlag(OPERATOR.name(), false);
        every(FileUseRecorder.ROUND_SECONDS, new FileUseRecorder(store, directory.local(), clock)::runRound);
        var client = new InstanceSpec(
                "openfeature:a", "prod", "flags", "default", "", "", Map.of("client", FileUseRecorder.REMOTE_CLIENT));
        if (path == DayFlag.Path.OFREP) directory.local().follows(OPERATOR, client, Set.of(FLAGS.file()));
    }

    private RolloutParts startRollouts() {
        WritePipeline pipeline = files.pipeline();
        var node = new RolloutNode.Dependencies(
                keyspace,
                time.workers(),
                time.timer(),
                () -> true,
                clock,
                memory,
                autopilot.measuredInstances(),
                this::readNanos);
        RolloutParts rollouts =
                new RolloutParts(node, pipeline, files.reader(), directory, audit, autopilot.guardCheck());
        Autopilot.Engine engine = autopilot.createEngine(rollouts);
        ChangeService changes = new ChangeService(store, pipeline, rollouts.service(), audit, clock);
        UndoService undo = new UndoService(store, pipeline, changes, rollouts.rollouts(), audit, index);
        every(
                ROUND_SECONDS,
                new BakeRunner(
                        store,
                        autopilot.traffic(),
                        new WriteFeed(pipeline.rolloutIndex()),
                        undo,
                        engine.tuningSteps(),
                        clock)::runRound);
        every(ROUND_SECONDS, new AuditTrail(store, audit, index)::seal);
        RouteTable routes = new RouteTable();
        rollouts.mount(routes);
        engine.start(
                routes,
                (seconds, name, task) ->
                        every(name.equals("canary-analysis") ? seconds : Math.max(seconds, ROUND_SECONDS), task));
        return rollouts;
    }

    private void every(long seconds, Runnable task) {
        time.every(TimeUnit.SECONDS.toMillis(seconds), task);
    }

    private long readNanos() {
        return TimeUnit.MILLISECONDS.toNanos(time.millis());
    }

    private TrafficSurvey survey() {
        return autopilot.survey();
    }

    private static Principal administrator(String name) {
        return new Principal(name, Optional.of(Role.ADMIN), name);
    }

    long revision() {
        return keyspace.revision();
    }

    /** Sets a key, as {@code attune set} does. Fails with {@code OVERLOADED} while the write has to wait. */
    void set(String author, String key, String value) {
        files.publisher().set(administrator(author), FILE, key, value, WriteOptions.because(""));
    }

    void setFlag(String author, boolean isOn) {
        files.publisher()
                .publish(administrator(author), FLAGS, Bytes.utf8(DayFlag.toContent(isOn)), WriteOptions.because(""));
    }

    /** Returns the content of the shared flags that a remote client gets. */
    Bytes readFlags() {
        return files.reader().read(OPERATOR, FLAGS, ReadLevel.STALE).release().text();
    }

    void addGuard(ProtectionGuard guard) {
        new SettingsService(store, audit)
                .updateEnvironment(
                        OPERATOR,
                        FILE.environment(),
                        old -> old.withDelivery(old.delivery().withGuards(List.of(guard))));
    }

    /** Receives what Alertmanager sends for the shop. */
    void receiveAlert(String name, boolean isFiring) {
        new AlertService(store, clock)
                .receive(
                        OPERATOR,
                        new SignalScope(FILE.environment(), FILE.application()),
                        new AlertNotification(List.of(new AlertNotification.Entry(name, name, isFiring))));
    }

    List<HistoryPage.Write> listWrites(String application) {
        return new HistoryService(store, files.pipeline().rolloutIndex(), index, clock)
                .list(OPERATOR, new HistoryQuery(FILE.environment(), application, "", "", 0, Long.MAX_VALUE, 20))
                .writes();
    }

    Optional<HarmList.Entry> findHarm() {
        return new HarmService(store)
                .list(OPERATOR, FILE.environment(), "").findings().stream().findFirst();
    }

    /** Returns what the doctor says about harm; empty for nothing. */
    String describeHarm() {
        return new OpenHarm(store)
                .find(time.millis()).stream()
                        .map(each ->
                                each.finding().what() + " " + each.finding().next())
                        .collect(Collectors.joining());
    }

    Optional<CrashReport> findCrash() {
        return store.one(CrashReport.key(new InstanceScope(FILE.environment(), FILE.application())), ReadLevel.STALE)
                .map(stored -> CrashReport.decode(stored.value()));
    }

    @Override
    public VoterRoster readRoster(InstanceScope scope) {
        return census.complete(directory.readRoster(scope, Map.of()));
    }

    @Override
    public VoterCensus census() {
        return census;
    }

    @Override
    public Set<String> listAsked() {
        return Set.of(SELF.value());
    }

    @Override
    public CompletableFuture<Bytes> callVoters(String node, Bytes request) {
        return InstancePeers.NONE.call(node, request);
    }

    @Override
    public CompletableFuture<Bytes> callCensus(String member, Bytes request) {
        return InstancePeers.NONE.call(member, request);
    }

    @Override
    public CompletableFuture<byte[]> call(MemberId node, byte[] request, Duration timeout) {
        return InstancePeers.NONE.call(node.value(), Bytes.wrap(request)).thenApply(Bytes::unsafeArray);
    }

    @Override
    public void serve(Function<byte[], CompletableFuture<byte[]>> handler) {}
}
