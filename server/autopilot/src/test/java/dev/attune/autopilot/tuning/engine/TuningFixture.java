package dev.attune.autopilot.tuning.engine;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.autopilot.signals.SimulatedCompany;
import dev.attune.autopilot.tuning.service.BacktestService;
import dev.attune.autopilot.tuning.service.DecisionService;
import dev.attune.autopilot.tuning.service.OverrideService;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.format.Documents;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.health.work.TrafficLog;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.SteppedRollouts;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.files.policies.PolicyCache;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.read.FileView;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.ReportingInstances;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Tuning over the real store in memory, with signals and time by hand. */
final class TuningFixture implements AutoCloseable {
    static final Principal ANA = Callers.administrator("ana");
    static final Coordinate FILE = new Coordinate("prod", "orders", "default", "application.yaml");
    static final Coordinate POLICIES = new Coordinate("prod", "orders", "default", "queue.policy");
    static final PolicyId QUEUE = new PolicyId("prod", "orders", "queue");
    static final String POLICY = """
            kind: TuningPolicy
            metadata: {name: queue, app: orders}
            spec:
              mode: auto
              key: queue.size
              range: {min: 8, max: 4096, relief: down}
              envelope: [32, 1024]
              goal: {metric: 'avg(heap, 30s)', below: 0.80, kind: hard, gain: 0.0005}
              guards:
                - {name: errors, expr: 'avg(errors, 30s)', limit: 0.5, critical: true}
              limits: {tick: 10s, urgentCooldown: 1m}
            """;

    final StoreKeyspace keyspace = new StoreKeyspace();
    final AtomicLong millis = new AtomicLong(1_700_000_000_000L);
    final Clock clock = new Clock() {
        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(millis.get());
        }
    };
    final KeyspaceClient reads = new KeyspaceClient(keyspace);
    private final InstanceDirectory directory = InstanceDirectory.ofSingleNode(keyspace, clock);
    final ReportingInstances reporting = new ReportingInstances(directory);
    final FileServices files = FileServices.create(
            keyspace,
            clock,
            Secrets.none(),
            new PolicyTexts(),
            this::listInstances,
            SteppedRollouts.createDelivery(keyspace, clock));

    final Fed signals = new Fed();
    final TuningServices services;
    final PolicyQueryService views;
    final DecisionService commands;
    final OverrideService holds;
    final BacktestService lab;
    final SteppedRollouts rollouts;
    private final List<String> instances = new ArrayList<>(List.of("i0", "i1"));
    private Runnable world = () -> {};
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    TuningFixture() {
        Audit audit = new Audit(clock);

        rollouts = new SteppedRollouts(reads, directory, audit, clock);
        RolloutNode.Dependencies node =
                new RolloutNode.Dependencies(keyspace, Runnable::run, timer, () -> true, clock, MemoryBudget.ofHeap());
        PolicyCache cachedPolicies = files.policyCache();
        services = new TuningServices(
                reads,
                this::listInstances,
                files.pipeline(),
                new RolloutParts(node, files.pipeline(), files.reader(), directory, audit, GuardCheck.NONE).service(),
                audit,
                signals,
                cachedPolicies,
                new TuningMetrics(),
                clock);
        views = new PolicyQueryService(reads, services.instances(), cachedPolicies);
        commands = new DecisionService(services, views);
        holds = new OverrideService(services, views, files.publisher());
        lab = new BacktestService(services, new PolicyTexts());
    }

    /** Somebody who may do everything. */
    static Principal by(String name) {
        return new Principal(name, Optional.of(Role.ADMIN), "");
    }

    /** What is measured, by hand, of two instances or as many as were named. */
    final class Fed implements PolicySignals {
        private final SignalStore store = new SignalStore("orders", SignalLimits.DEFAULT);
        private final Map<String, Double> levels = new TreeMap<>(Map.of("heap", 0.5, "errors", 0.0));
        private final Map<String, ToDoubleFunction<String>> own = new TreeMap<>();
        Runnable beforeQuery = () -> {};
        private boolean silent;
        private long sinceMillis;

        @Override
        public void want(String environment, String application, List<Selector> selectors) {
            store.want(selectors, List.of());
        }

        @Override
        public long sinceMillis() {
            return sinceMillis;
        }

        @Override
        public <T> Optional<T> readTraffic(
                String environment, String application, Function<TrafficLog, Optional<T>> reader) {
            return Optional.empty();
        }

        @Override
        public <T> T ask(String environment, String application, Question<T> question) {
            beforeQuery.run();
            return question.answer(store, ConnectedInstances.of(instances));
        }

        void level(String metric, double value) {
            levels.put(metric, value);
        }

        /** A level that each instance has of its own. */
        void level(String metric, ToDoubleFunction<String> value) {
            own.put(metric, value);
        }

        /** As if another node had begun to listen. */
        void since(long millis) {
            sinceMillis = millis;
        }

        void silent(boolean now) {
            silent = now;
        }

        private void offer(String metric, String instance, double value) {
            store.offer("orders", new Sample.Gauge(SeriesId.of(metric, instance), millis.get(), value), millis.get());
        }

        void offer(Sample sample) {
            if (!silent) store.offer("orders", sample, sample.atMillis());
        }

        private void measure() {
            if (silent) return;
            levels.forEach((metric, value) -> {
                for (String each : instances) offer(metric, each, value);
            });
            own.forEach((metric, value) -> {
                for (String each : instances) offer(metric, each, value.applyAsDouble(each));
            });
        }
    }

    /** Who is there, and what happens between two looks. */
    void fleet(List<String> ids, Runnable between) {
        instances.clear();
        instances.addAll(ids);
        world = between;
    }

    Pointer pointer() {
        return reads.one(FileKeys.pointer(FILE), ReadLevel.LINEARIZABLE)
                .map(Pointer::decode)
                .orElseThrow();
    }

    /** The rollouts go on, and each instance has what its node would send it. */
    void settle(List<String> ids) {
        rollouts.settle("prod", Set.of());
        Pointer pointer = pointer();
        for (String each : ids) instance(each, pointer.releaseFor(InstanceSpec.of(each, "prod", "orders")), true);
    }

    /** A host on a node that believes to lead in this term. */
    TuningHost host(long term) {
        return host(services, term);
    }

    /** Returns a host that reads the metrics of a simulated application, and sets the clock to its time. */
    TuningHost hostOn(SimulatedCompany company, SignalScope scope) {
        millis.set(company.nowMillis());
        return host(
                new TuningServices(
                        reads,
                        services.instances(),
                        services.pipeline(),
                        services.rollouts(),
                        services.audit(),
                        new RedirectedSignals(new LeaderSignals(company.store, clock), scope),
                        services.cachedPolicies(),
                        services.metrics(),
                        clock),
                1);
    }

    /** Gives the fixture's application the metrics of a simulated one. */
    private record RedirectedSignals(PolicySignals leader, SignalScope scope) implements PolicySignals {
        @Override
        public void want(String environment, String application, List<Selector> selectors) {
            leader.want(scope.environment(), scope.application(), selectors);
        }

        @Override
        public long sinceMillis() {
            return leader.sinceMillis();
        }

        @Override
        public <T> Optional<T> readTraffic(
                String environment, String application, Function<TrafficLog, Optional<T>> reader) {
            return leader.readTraffic(scope.environment(), scope.application(), reader);
        }

        @Override
        public <T> T ask(String environment, String application, Question<T> question) {
            return leader.ask(scope.environment(), scope.application(), question);
        }
    }

    private static TuningHost host(TuningServices services, long term) {
        MemberId self = new MemberId("n" + term);
        return new TuningHost(
                services,
                () -> new LogStatus(
                        self, LogStatus.Role.LEADER, Optional.of(self), term, 1, 1, 1, 1, Membership.voters(self)));
    }

    /** Lets so many steps of ten seconds pass, with the host looking at the end of each. */
    void steps(TuningHost host, int count) {
        for (int i = 0; i < count; i++) {
            for (int part = 0; part < 2; part++) {
                millis.addAndGet(5_000);
                world.run();
                signals.measure();
            }
            host.runIteration();
            world.run();
        }
    }

    void put(Coordinate file, String text) {
        files.publisher().publish(ANA, file, Bytes.utf8(text), WriteOptions.because(""));
    }

    FileView read() {
        return files.reader().read(ANA, FILE, ReadLevel.LINEARIZABLE);
    }

    /** What the audit trail says that somebody did, oldest first. */
    List<String> audited(String who) {
        return reads.range(AuditRecord.range(), ReadLevel.LINEARIZABLE).stream()
                .map(each -> AuditRecord.decode(each.value()))
                .filter(each -> each.who().equals(who))
                .map(AuditRecord::action)
                .toList();
    }

    /** The key's value in force. */
    @Nullable String value() {
        return value("queue.size");
    }

    @Nullable String value(String key) {
        Map<String, String> keys = Documents.keys(FILE.file(), read().release().text());
        return keys == null ? null : keys.get(key);
    }

    PolicyState state(PolicyId id) {
        return TuningSnapshot.read(reads, ReadLevel.LINEARIZABLE).state(id).orElseThrow();
    }

    /** All decisions, oldest first. */
    List<DecisionEntry> decisions(PolicyId id) {
        return reads.range(TuneKeys.decisions(id, 0, 1_000_000), ReadLevel.LINEARIZABLE).stream()
                .map(each -> DecisionEntry.decode(each.value()))
                .toList();
    }

    DecisionEntry newest(PolicyId id) {
        List<DecisionEntry> all = decisions(id);
        return all.get(all.size() - 1);
    }

    /** Instances that follow the file and say that they have, or refused, a release. With 0, the first release is not acknowledged. */
    void instance(String id, long release, boolean applied) {
        InstanceSpec spec = InstanceSpec.of(id, "prod", "orders");
        if (release == 0) reporting.offer(spec, FILE.file(), 1);
        else
            reporting.report(
                    spec, new ClientFrame.FileState(FILE.file(), release, applied, applied ? "" : "too small"));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        keyspace.close();
    }

    private FleetView<List<InstanceRecord>> listInstances(String environment, String application, ReadLevel level) {
        return directory.listRecords(environment, application, level);
    }
}
