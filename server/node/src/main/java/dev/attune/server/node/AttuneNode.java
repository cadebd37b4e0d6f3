package dev.attune.server.node;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.consensus.StateMachine;
import dev.attune.http.HttpListener;
import dev.attune.http.LiveStreams;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.grpc.GrpcEndpoint;
import dev.attune.http.grpc.GrpcStatus;
import dev.attune.http.metrics.Histogram;
import dev.attune.http.metrics.RequestMetrics;
import dev.attune.model.AttuneException;
import dev.attune.model.AttuneVersion;
import dev.attune.model.ErrorCode;
import dev.attune.model.session.ServerFrame;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.server.api.HistoryRoutes;
import dev.attune.server.api.KvRoutes;
import dev.attune.server.api.LeaseRoutes;
import dev.attune.server.api.ManualRoutes;
import dev.attune.server.api.WatchRoutes;
import dev.attune.server.backup.BackupOptions;
import dev.attune.server.backup.BackupSchedule;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.datadir.FormatMarker;
import dev.attune.server.datadir.MemberFile;
import dev.attune.server.grpc.KvService;
import dev.attune.server.login.KubernetesApi;
import dev.attune.server.login.LdapOptions;
import dev.attune.server.login.ProviderOptions;
import dev.attune.server.membership.AddressTable;
import dev.attune.server.membership.AdminTokenRecovery;
import dev.attune.server.membership.ClientGate;
import dev.attune.server.membership.ClusterBootstrap;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.server.membership.StallMonitor;
import dev.attune.server.options.NodeOptions;
import dev.attune.server.session.RestoredClusterClients;
import dev.attune.server.session.SessionMetrics;
import dev.attune.server.session.SessionRoutes;
import dev.attune.server.session.SessionServices;
import dev.attune.server.state.FullDiskMonitor;
import dev.attune.services.auth.AccessKeys;
import dev.attune.services.auth.ExpiredTokens;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.compaction.HistoryCompactor;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.CheckedDelivery;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.files.catalog.KnownEnvironmentRoutes;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.Instances;
import dev.attune.services.instances.StartFailureService;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.services.node.autopilot.Autopilot;
import dev.attune.services.node.autopilot.AutopilotProvider;
import dev.attune.services.node.autopilot.PrometheusServer;
import dev.attune.services.node.facade.ClusterView;
import dev.attune.services.node.facade.Services;
import dev.attune.services.node.upgrade.FirstLevelReport;
import dev.attune.services.node.upgrade.MigrationRunner;
import dev.attune.services.node.upgrade.MigrationStep;
import dev.attune.services.node.upgrade.UpgradeRoutes;
import dev.attune.services.node.upgrade.UpgradeService;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.signals.series.Steps;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.storage.log.LogOptions;
import dev.attune.storage.log.SyncTimer;
import dev.attune.transport.NettyPeerTransport;
import dev.attune.workflows.rules.UnmatchedRules;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A whole node: disk, peers, log, state and the API's port. Started and closed by one thread. */
public final class AttuneNode implements AutoCloseable {
    /** The version that is reported to clients, with the commit if the build knew it. */
    public static final String VERSION =
            Objects.requireNonNullElse(AttuneNode.class.getPackage().getImplementationVersion(), AttuneVersion.TEXT);

    private static final Logger LOG = LoggerFactory.getLogger(AttuneNode.class);
    private static final Duration DRAIN = Duration.ofSeconds(3);
    // A stored write waits this long for its instances, and then needs a last transaction before it responds.
    private static final Duration API_DRAIN =
            Duration.ofMillis(WriteTimeouts.RESPONSE_MILLIS).plusSeconds(2);
    private static final long RETRY_MILLIS = 25;
    private static final int SESSION_CALLS_MAX = 1024;

    private final NodeOptions options;
    private final Clock clock;
    private final Steps metricStep;
    private final AutopilotProvider autopilotProvider = AutopilotProvider.load();
    private final DataDirectory data;
    private final FormatMarker formatMarker;
    private final NodeUpgrade upgrade;
    private final SecretKeyFile secretKeys;
    private final SecretKeyTransfer keyTransfer;
    private final RequestMetrics requests = new RequestMetrics();
    private final Histogram syncs = new Histogram();
    private final SyncTimer syncTimer = new SyncTimer(syncs::record);
    private final NettyPeerTransport transport;
    private final NodeCore core;
    private final ManualRoutes manual = new ManualRoutes();
    private final AccessWiring access;
    private final InstanceWiring instanceWiring;
    private final ProblemWiring problems;
    private final RestoredClusterClients restoredClients;
    private final DescriptorLimit connections;
    private final Vertx vertx;
    private final HttpListener listener;
    private final int apiPort;
    private final ClusterBootstrap bootstrap;
    private final CertificateReloader renewal;
    private final FacadeListeners facades;
    private final Autopilot autopilot;
    private final MigrationRunner migration;
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private volatile Optional<BackupSchedule> backups = Optional.empty();
    // A joining node serves no clients until it has asked for the encryption keys.
    private volatile boolean awaitsKeys;
    private volatile boolean closed;

    private AttuneNode(
            NodeOptions options, List<FacadeOptions> wanted, Steps metricStep, Clock clock, Consumer<Throwable> onFatal)
            throws IOException {
        this.options = options;
        this.metricStep = metricStep;
        this.clock = clock;
        data = DataDirectory.open(options);
        AddressTable addresses = new AddressTable();
        new MemberFile(data.members()).read().forEach(addresses::learn);
        options.peers().forEach(addresses::learn);
        secretKeys = SecretKeyFile.open(options, data);
        awaitsKeys = options.joining().isPresent() && !data.hasBegun() && secretKeys.isAbsent();
        Secrets secrets = new Secrets(secretKeys.keys());
        transport = PortBinder.forPeers(options, data.networkId(), addresses);
        try {
            core = NodeCore.start(new NodeCore.Parts(
                    options.id(),
                    options.consensus().placement().replica(),
                    data.networkId(),
                    data.openStore(),
                    new StallMonitor.NodeDisk(options.dataDirectory(), DiskRoom.at(options.dataDirectory()), syncTimer),
                    transport,
                    addresses,
                    machine -> startLog(machine, addresses, onFatal),
                    onFatal));
        } catch (IOException | RuntimeException e) {
            transport.close();
            throw e;
        }
        formatMarker = new FormatMarker(data, core::readFormat, onFatal);
        upgrade = new NodeUpgrade(core, onFatal);
        boolean confidential = options.peerTls().isPresent()
                || transport.listening().getAddress().isLoopbackAddress();
        keyTransfer = new SecretKeyTransfer(core, transport, secretKeys, confidential);
        connections = DescriptorLimit.ofProcess(options.http().connectionsMax());
        vertx = VertxStart.vertx(connections);
        access = new AccessWiring(core, options, clock);
        instanceWiring = new InstanceWiring(
                core,
                transport,
                addresses,
                new Instances(options.id().value(), clock, core.host().memory()),
                clock);
        problems = new ProblemWiring(core, transport, instanceWiring.directory().local(), access.refused(), clock);
        restoredClients = new RestoredClusterClients(core.host()::read, System::nanoTime);
        LiveStreams streams = access.createStreams();
        startClientGate(streams);
        RouteTable table = new RouteTable().admitBy(upgrade::admit);
        Mounted mounted = mount(table, streams, secrets, wanted);
        new FacadeRoutes(wanted).mount(table);
        autopilot = mounted.autopilot();
        migration = mounted.migration();
        facades = new FacadeListeners(mounted.services(), requests, core.threads(), upgrade::admit);
        listener = new HttpListener(vertx, table, access.tokens(), streams, requests);
        bootstrap = new ClusterBootstrap(core.keyspace(), data.tokenFile(), options.administratorToken(), clock);
        try {
            // These open first, so that a node that reports ready is listening on all ports.
            for (FacadeOptions each : wanted) facades.open(each);
            apiPort = listener.listen(options.http()).join();
        } catch (IOException | AttuneException e) {
            close();
            throw e;
        } catch (CompletionException e) {
            close();
            throw PortBinder.refused(options.http(), e);
        }
        renewal = new CertificateReloader(options, this::renewTls, transport);
        startBackgroundWork();
    }

    private void startClientGate(LiveStreams streams) {
        ClientGate gate = new ClientGate(core.cluster(), core::findRemoval, secretKeys::missingKeys, streams::closeAll);
        core.setClientRefusal(() -> gate.refusal()
                .or(() -> awaitsKeys || (!core.hasCaughtUp() && core.stalls().awaitsCatchUp())
                        ? Optional.of(MemberHealth.Upkeep.CATCHING_UP)
                        : Optional.empty())
                .or(upgrade::findWait));
        LeaderTasks.onEveryNode(core.threads()).repeat(1_000, "client-gate", gate::runRound);
        core.threads()
                .watchdog()
                .scheduleWithFixedDelay(
                        () -> {
                            // A start and a removal have reasons of their own, which clients act on.
                            Optional<String> cutOff = core.leaderless()
                                    .runRound(streams::closeAllButDownloads)
                                    .filter(reason -> !core.stalls().awaitsCatchUp()
                                            && core.findRemoval().isEmpty());
                            gate.setStall(
                                    core.stalls().runRound(core.hasCaughtUp()).or(() -> cutOff));
                        },
                        1,
                        1,
                        TimeUnit.SECONDS);
    }

    private void startBackgroundWork() {
        renewal.start(core.threads());
        problems.local()
                .add("certificates", now -> renewal.listProblems(options.id().value()));
        core.threads().timer().scheduleWithFixedDelay(secretKeys::reload, 1, 1, TimeUnit.SECONDS);
        core.threads().timer().scheduleWithFixedDelay(formatMarker::update, 0, 1, TimeUnit.SECONDS);
        core.setUpkeepSource(this::upkeep);
        core.seekLeader(options.self(peerPort(), apiPort));
        // From then on, the state has the current member list.
        ready.thenRun(() -> data.members().toFile().delete());
        ready.thenRun(() -> secretKeys.startScanning(core));
        ready.thenRun(() ->
                core.threads().backups().scheduleWithFixedDelay(keyTransfer::fetchIfNeeded, 0, 1, TimeUnit.SECONDS));
        AdminTokenRecovery recovery = new AdminTokenRecovery(bootstrap, options.dataDirectory(), options.id());
        ready.thenRun(() -> LeaderTasks.onEveryNode(core.threads()).repeat(1_000, "token-recovery", recovery::poll));
        core.threads().background().execute(this::prepare);
    }

    /**
     * Starts a node; it serves as soon as a majority of its cluster does.
     *
     * @param onFatal is called once if this member cannot continue, such as after a failed fsync (G6); the process
     *     should exit immediately
     */
    public static AttuneNode start(NodeOptions options, Consumer<Throwable> onFatal) throws IOException {
        return start(options, List.of(), Steps.DEFAULT, onFatal);
    }

    /** Starts a node with compatibility APIs and a metric step. Fails if one of the listeners cannot be opened. */
    public static AttuneNode start(
            NodeOptions options, List<FacadeOptions> facades, Steps metricStep, Consumer<Throwable> onFatal)
            throws IOException {
        return start(options, facades, metricStep, Clock.systemUTC(), onFatal);
    }

    /** Starts a node with another wall clock, which dates releases and expires tokens. */
    static AttuneNode start(
            NodeOptions options,
            List<FacadeOptions> facades,
            Steps metricStep,
            Clock clock,
            Consumer<Throwable> onFatal)
            throws IOException {
        try {
            return new AttuneNode(options, facades, metricStep, clock, onFatal);
        } catch (IOException e) {
            throw FullDiskMonitor.explained(options.dataDirectory(), e);
        } catch (RuntimeException e) {
            throw FullDiskMonitor.explained(options.dataDirectory(), e);
        }
    }

    /** Returns the lifetime of an administrator token that a node generates. */
    public static Duration firstTokenLifetime() {
        return ClusterBootstrap.FIRST_TOKEN_LIFETIME;
    }

    private ReplicatedLog startLog(StateMachine machine, AddressTable addresses, Consumer<Throwable> onFatal)
            throws IOException {
        BiConsumer<String, Throwable> fatal = (reason, cause) -> {
            LOG.error("event=fatal reason=\"{}\"", reason, cause);
            onFatal.accept(cause);
        };
        Supplier<List<MemberId>> others = () -> addresses.all().stream()
                .map(Member::id)
                .filter(id -> !id.equals(options.id()))
                .toList();
        ReplicatedLog log = LogStart.start(
                options, data, LogOptions.defaults().withSyncTimer(syncTimer), machine, transport, others, fatal);
        data.begin();
        return log;
    }

    /** The parts that the node still needs after it has mounted their routes. */
    private record Mounted(Services services, Autopilot autopilot, MigrationRunner migration) {}

    private Mounted mount(RouteTable table, LiveStreams streams, Secrets secrets, List<FacadeOptions> wanted) {
        Audit audit = new Audit(clock);
        KeyService keys = keys(table, streams, audit);
        AccessKeys signing = access.mount(table, secrets, audit);
        InstanceDirectory directory = instanceWiring.directory();
        PolicyTexts policies = new PolicyTexts(metricStep);
        InstanceReader connected = new ClusterInstanceReader(directory, problems.monitor(), wanted, access.tokens());
        CompletableFuture<TrafficSurvey> survey = new CompletableFuture<>();
        CheckedDelivery votes = new CheckedDelivery(
                new CheckedDelivery.Dependencies(
                        core.keyspace(),
                        core.leases()::keepAlive,
                        directory,
                        audit,
                        core.host().memory(),
                        survey::join),
                instanceWiring.voters(),
                instanceWiring);
        ServiceWiring services = new ServiceWiring(
                core,
                keyspace -> FileServices.create(keyspace, clock, secrets, policies, connected, votes),
                secrets,
                clock);
        FileServices files = services.mountFiles(table);
        files.pipeline().checks().countRefusingHostsWith(restoredClients::countAwaitingAcceptance);
        new UpgradeRoutes(new UpgradeService(new KeyspaceClient(core.keyspace()), audit)).mount(table);
        Instances instances = directory.local();
        LeaderTasks leader = new LeaderTasks(
                core.threads(),
                () -> core.status().isLeader() && upgrade.findWait().isEmpty());
        HistoryCompactor history = new HistoryCompactor(core.keyspace(), core::compactedRevision, audit, clock);
        new HistoryRoutes(history).mount(table);
        leader.every(60, "history-compaction", history::trim);
        leader.every(3_600, "expired-tokens", new ExpiredTokens(new KeyspaceClient(core.keyspace()), audit)::delete);
        Autopilot autopilot =
                createAutopilot(new AutopilotProvider.Sources(core.keyspace(), files, policies, directory, connected));
        survey.complete(autopilot.survey());
        RolloutParts rollouts = services.createRollouts(directory, autopilot);
        Autopilot.Engine tuning = autopilot.createEngine(rollouts);
        ChangeService changes = services.mount(table, leader, directory, rollouts, tuning, autopilot);
        rollouts.mount(table);
        problems.shared()
                .add(
                        "rules",
                        new UnmatchedRules(
                                new KeyspaceClient(core.keyspace()),
                                files.pipeline().rules()));
        problems.local().add("metrics", autopilot.metricProblems());
        problems.shared().add("policies", tuning.policyProblems());
        problems.addRollouts(rollouts);
        problems.mount(table, leader);
        tuning.start(table, leader::every);
        leader.every(1, "abandoned-writes", votes::adoptAbandonedWrites);
        requests.addWorkers(
                core.threads().requests()::countWorking, core.threads().requests()::countQueued);
        Voters voters = instanceWiring.voters().inFrontOf(rollouts.voters());
        SessionMetrics frames = new SessionMetrics();
        new NodeMetrics(
                        core,
                        data,
                        streams,
                        rollouts.meters(),
                        requests,
                        syncs,
                        instances,
                        connections,
                        NotificationWiring.mount(table, core, secrets, clock),
                        List.of(
                                tuning::writeMetrics,
                                leader::writeTo,
                                votes::writeTo,
                                frames::writeTo,
                                problems.monitor()::writeTo))
                .mount(table);
        SubscriptionService subscriptions =
                ServiceWiring.mountSubscriptions(table, core, secrets, instances, voters, files.reader(), clock);
        problems.addSubscriptions(subscriptions);
        SessionServices.Fleet fleet = new SessionServices.Fleet(
                instances,
                instanceWiring.detectCrashes(voters, problems::areHandshakesFailing, clock),
                autopilot.metricSink(),
                new StartFailureService(
                        new KeyspaceClient(core.keyspace()),
                        instanceWiring.directory().local(),
                        clock)::report);
        SessionServices sessions = new SessionServices(
                keys,
                subscriptions,
                this::hello,
                files,
                fleet,
                core.topology(),
                streams.memory(),
                core.threads().requests(),
                frames);
        ServiceWiring.mountSessions(
                table,
                core,
                sessions,
                new SessionRoutes.Gate(
                        access.limiter()::admit,
                        restoredClients,
                        core::findClientRefusal,
                        caller -> streams.isOver(caller, clock.millis())));
        KnownEnvironmentRoutes.guard(table, new KeyspaceClient(core.keyspace()));
        services.guardRetries(table, leader, changes, rollouts);
        manual.mount(table);
        ServiceLoader.load(Routes.class, Routes.class.getClassLoader()).forEach(each -> each.mount(table));
        SettingsService settings = new SettingsService(new KeyspaceClient(core.keyspace()), audit);
        Services.LocalNode host = new Services.LocalNode(
                vertx,
                streams,
                () -> core.notCurrent().isEmpty(),
                () -> ClusterView.of(core.cluster().status()),
                core.threads().requests());
        Services shared = new Services(
                access.tokens(),
                signing,
                keys,
                files.reader(),
                files.publisher(),
                files.canaries(),
                changes,
                settings,
                subscriptions,
                instances,
                host);
        List<MigrationStep> steps = new ArrayList<>(tuning.listMigrationSteps());
        steps.add(new FirstLevelReport(files.reader(), access.tokens()));
        return new Mounted(shared, autopilot, new MigrationRunner(new KeyspaceClient(core.keyspace()), audit, steps));
    }

    private Autopilot createAutopilot(AutopilotProvider.Sources sources) {
        AutopilotProvider.Host host = new AutopilotProvider.Host(
                core.threads().workers(),
                Thread::startVirtualThread,
                core.threads().timer(),
                core::status,
                new AutopilotChannel(transport),
                core.host().memory(),
                clock,
                metricStep);
        return autopilotProvider.create(host, sources);
    }

    /** Mounts the raw keys, over REST and gRPC. */
    private KeyService keys(RouteTable table, LiveStreams streams, Audit audit) {
        KeyService keys = new KeyService(core.keyspace(), core.leases(), audit, streams.memory());
        new KvRoutes(keys).mount(table);
        new WatchRoutes(keys).mount(table);
        new LeaseRoutes(keys).mount(table);
        table.addStreamingProtocol(new GrpcEndpoint(
                vertx,
                streams,
                options.http().timeouts(),
                Route.BODY_BYTES_MAX,
                GrpcStatus::of,
                new KvService(keys).methods()));
        return keys;
    }

    private ServerFrame.Hello hello() {
        return new ServerFrame.Hello(
                core.clusterId(), options.id().value(), VERSION, core.revision(), SESSION_CALLS_MAX);
    }

    /** Retries until it succeeds: the leader initializes the cluster, and then each node stores its addresses and migrates old data. */
    private void prepare() {
        while (!closed && !tryPrepare()) Futures.sleep(RETRY_MILLIS);
        if (closed) ready.completeExceptionally(new AttuneException(ErrorCode.UNAVAILABLE, "The node is stopping."));
    }

    private boolean tryPrepare() {
        try {
            boolean first = core.status().isLeader() && bootstrap.initialise();
            if (core.clusterId().isEmpty() || core.status().role() == LogStatus.Role.REPAIRING) return false;
            core.catchUp();
            if (awaitsKeys) keyTransfer.fetch(core.status().leader());
            awaitsKeys = false;
            upgrade.run(migration, () -> bootstrap.announce(options.self(peerPort(), apiPort)));
            bootstrap.ensureAdministrator();
            ready.complete(first);
            return true;
        } catch (RuntimeException e) {
            LOG.debug("event=node-not-prepared", e);
            return false;
        }
    }

    /** Completes once the cluster is initialised and knows this node; true when this node initialised it. */
    public CompletableFuture<Boolean> ready() {
        return ready.copy();
    }

    /** Returns the first port of each compatibility API, in the configured order. */
    public List<Integer> facadePorts() {
        return facades.ports();
    }

    /** Lets people log in at this provider. */
    public void allowLogins(ProviderOptions at) {
        access.allowLogins(at);
    }

    /** Lets people log in with their password of this directory. */
    public void useDirectory(LdapOptions directory) {
        access.useDirectory(directory);
    }

    /** Sets the API server behind the trust rules with the issuer {@code kubernetes}. */
    public void useKubernetes(KubernetesApi api) {
        access.useKubernetes(api);
    }

    /** Sets the servers that run the PromQL of guards and policies, by environment. */
    public void usePrometheus(Map<String, PrometheusServer> servers) {
        autopilot.usePrometheus(servers);
    }

    /** Lets the console link to the manual at this address. */
    public void linkManual(URI site) {
        manual.setSite(site);
    }

    /** Limits the requests per second of each token on this node; 0 for no limit. */
    public void limitTokenRate(int requestsPerSecond) {
        access.limiter().setLimit(requestsPerSecond);
    }

    /** Returns whether the file holds a valid administrator token. Blocks. */
    public boolean isAdministratorToken(Path file) {
        return access.isAdministratorToken(file);
    }

    /** Starts scheduled backups once the node is ready. */
    public void saveBackups(BackupOptions wanted) {
        ready.thenRun(() -> {
            var schedule = new BackupSchedule(wanted, options.id().value(), core.clusterId(), this::writeNewest, clock);
            backups = Optional.of(schedule);
            core.threads()
                    .backups()
                    .scheduleWithFixedDelay(schedule::poll, 0, BackupSchedule.POLL_SECONDS, TimeUnit.SECONDS);
        });
    }

    /**
     * Reads linearizably first, so that a node that is cut off or has diverged cannot save its data as a new backup.
     */
    private void writeNewest(OutputStream out) throws IOException {
        new KeyspaceClient(core.keyspace()).one(ClusterBootstrap.CLUSTER_ID, ReadLevel.LINEARIZABLE);
        core.cluster().writeBackup(out);
    }

    private MemberHealth.Upkeep upkeep() {
        return new MemberHealth.Upkeep(
                clock.millis(),
                core.stalls()
                        .findStall()
                        .or(core::notCurrent)
                        .or(core::findUnfinishedJoin)
                        .orElse(""),
                renewal.earliestExpiryMillis(),
                backups.map(BackupSchedule::state).orElse(MemberHealth.Backups.NONE),
                Optional.of(secretKeys.keys().fingerprints()),
                restoredClients.countRefusingHosts(),
                core.measureMemory(),
                secretKeys.missingKeys(),
                secretKeys.problem(),
                core.isDiskFull());
    }

    private void renewTls() throws IOException {
        listener.renewTls();
        facades.renewTls();
    }

    /** Reloads replaced certificate files now, instead of at the next periodic check. */
    public void renewCertificates() {
        renewal.poll();
    }

    /** Returns the port for clients. */
    public int apiPort() {
        return apiPort;
    }

    /** Returns the port for other members. */
    public int peerPort() {
        return transport.listening().getPort();
    }

    /** Returns the file that has the first administrator token on the node that initialized the cluster. */
    public Path tokenFile() {
        return DataDirectory.tokenFile(options.dataDirectory());
    }

    /** Returns the layer below the API, for tests and embedding. */
    public NodeCore core() {
        return core;
    }

    /**
     * Stops accepting connections, drains running requests, transfers leadership, then closes everything. Idempotent.
     */
    @Override
    public void close() {
        if (closed) return;
        closed = true;
        instanceWiring.stop();
        connections.stopAccepting();
        await(CompletableFuture.allOf(listener.shutdown(API_DRAIN), facades.shutdown(DRAIN)), API_DRAIN.plusSeconds(1));
        await(instanceWiring.withdraw(), DRAIN);
        await(core.stepDown(), Duration.ofSeconds(3));
        formatMarker.update();
        core.close();
        transport.close();
        await(vertx.close().toCompletionStage().toCompletableFuture(), Duration.ofSeconds(3));
    }

    private static void await(CompletableFuture<Void> step, Duration atMost) {
        try {
            step.get(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (java.util.concurrent.ExecutionException | TimeoutException e) {
            LOG.warn("event=slow-shutdown reason=\"{}\"", e.toString());
        }
    }

    /** Returns the calls of the streaming protocols, for tests that must cover all of them. */
    public Set<String> streamingCalls() {
        return listener.streamingCalls();
    }

    /** Every route of a node, for the tests that must cover all. */
    public List<Route> routes() {
        return listener.routes();
    }
}
