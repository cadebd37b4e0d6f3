package dev.attune.autopilot.wiring;

import dev.attune.autopilot.flags.EvaluatedFlagRecorder;
import dev.attune.autopilot.flags.FlagGuard;
import dev.attune.autopilot.flags.FlagUsageRoutes;
import dev.attune.autopilot.flags.FlagUsageService;
import dev.attune.autopilot.flags.VariantRollback;
import dev.attune.autopilot.imports.PrometheusImport;
import dev.attune.autopilot.otlp.OtlpRoutes;
import dev.attune.autopilot.prometheus.AlertRoutes;
import dev.attune.autopilot.prometheus.AlertService;
import dev.attune.autopilot.prometheus.ExternalGuardCheck;
import dev.attune.autopilot.prometheus.ExternalQueryPoller;
import dev.attune.autopilot.prometheus.PolledGuardProbe;
import dev.attune.autopilot.prometheus.PrometheusClient;
import dev.attune.autopilot.scrape.Scraper;
import dev.attune.autopilot.signals.DroppedMetrics;
import dev.attune.autopilot.signals.LeaderFlagLogs;
import dev.attune.autopilot.signals.LeaderSurvey;
import dev.attune.autopilot.signals.LeaderTraffic;
import dev.attune.autopilot.signals.LogLineRoutes;
import dev.attune.autopilot.signals.SessionSignalSink;
import dev.attune.autopilot.signals.SignalNode;
import dev.attune.autopilot.signals.SignalRoutes;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.autopilot.signals.SignalService;
import dev.attune.autopilot.signals.SignalSettingsRoutes;
import dev.attune.autopilot.tuning.TuningWiring;
import dev.attune.autopilot.tuning.engine.LeaderSignals;
import dev.attune.autopilot.upgrade.TuningMigration;
import dev.attune.autopilot.verdicts.CanaryAnalyzer;
import dev.attune.autopilot.verdicts.GuardHistoryCheck;
import dev.attune.autopilot.verdicts.Guards;
import dev.attune.autopilot.verdicts.RolloutTimes;
import dev.attune.config.instance.InstanceScope;
import dev.attune.health.canary.CanaryCandidates;
import dev.attune.http.RouteTable;
import dev.attune.http.metrics.MetricsText;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.execution.MeasuredInstances;
import dev.attune.services.instances.guards.GuardProbe;
import dev.attune.services.instances.traffic.TrafficSource;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.services.node.autopilot.Autopilot;
import dev.attune.services.node.autopilot.AutopilotProvider;
import dev.attune.services.node.autopilot.Decisions;
import dev.attune.services.node.autopilot.InstanceMetricSink;
import dev.attune.services.node.autopilot.PrometheusServer;
import dev.attune.services.node.autopilot.Proposals;
import dev.attune.services.node.autopilot.TuningSteps;
import dev.attune.services.node.upgrade.MigrationStep;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Wires metric ingestion and its two consumers: guarded rollouts and tuning. */
final class AutopilotWiring implements Autopilot {
    private final AutopilotProvider.Host host;
    private final AutopilotProvider.Sources sources;
    private final Clock clock;
    private final KeyspaceClient reads;
    private final SignalNode signals;
    private final SignalService access;
    private final TrafficSurvey survey;
    private final Guards guards;
    private final RolloutTimes rolloutTimes;
    private final PrometheusClient prometheus = new PrometheusClient();
    private final PrometheusImport imports;
    private final AlertService alerts;
    private final ExternalQueryPoller poller;

    AutopilotWiring(AutopilotProvider.Host host, AutopilotProvider.Sources sources) {
        this.host = host;
        this.sources = sources;
        this.clock = host.clock();
        this.reads = new KeyspaceClient(sources.keyspace());
        this.alerts = new AlertService(reads, clock);
        this.rolloutTimes = new RolloutTimes(host.steps());
        this.guards = new Guards();
        this.signals = new SignalNode(new SignalNode.Dependencies(
                sources.keyspace(),
                sources.directory(),
                host.peers(),
                host.workers(),
                host.timer(),
                host.status(),
                clock,
                host.steps(),
                host.memory()));
        this.imports = new PrometheusImport(signals.signals(), prometheus, host.workers(), clock);
        signals.signals().importWith(imports);
        this.access = new SignalService(signals, reads, new Audit(clock));
        this.survey = new LeaderSurvey(signals);
        this.poller = new ExternalQueryPoller(
                signals.signals(),
                prometheus,
                alerts,
                host.tasks(),
                clock,
                host.memory().requests());
    }

    @Override
    public TrafficSurvey survey() {
        return survey;
    }

    @Override
    public MeasuredInstances measuredInstances() {
        return new MeasuredInstances() {
            @Override
            public Set<String> listBusy(InstanceScope application) {
                return traffic().read(application, clock.millis(), CanaryCandidates::listBusy);
            }

            @Override
            public CompletableFuture<Set<String>> listMatched(InstanceScope application) {
                SignalScope scope = new SignalScope(application.environment(), application.application());
                return imports.prepare(Set.of(scope), clock.millis())
                        .thenApplyAsync(
                                done -> signals.signals()
                                        .readCoverage(scope, clock.millis())
                                        .matched(),
                                host.workers());
            }
        };
    }

    @Override
    public GuardCheck guardCheck() {
        return new ExternalGuardCheck(
                guards,
                prometheus,
                alerts,
                sources.instances(),
                new GuardHistoryCheck(signals, guards, rolloutTimes, clock));
    }

    @Override
    public GuardProbe guardProbe() {
        return new PolledGuardProbe(poller, sources.directory());
    }

    @Override
    public InstanceMetricSink metricSink() {
        return new SessionSignalSink(access);
    }

    @Override
    public ProblemSource metricProblems() {
        ProblemSource dropped = new DroppedMetrics(signals.signals());
        return now -> Stream.of(dropped, imports)
                .flatMap(each -> each.find(now).stream())
                .toList();
    }

    @Override
    public TrafficSource traffic() {
        return new LeaderTraffic(signals.signals());
    }

    @Override
    public void usePrometheus(Map<String, PrometheusServer> servers) {
        prometheus.configure(servers);
    }

    @Override
    public Engine createEngine(RolloutParts rollouts) {
        TuningWiring tuning = new TuningWiring(new TuningWiring.Dependencies(
                sources.keyspace(),
                sources.files(),
                sources.policies(),
                sources.instances(),
                rollouts.service(),
                new Audit(clock),
                new LeaderSignals(signals.signals(), clock),
                host.status(),
                clock));
        return new Engine() {
            @Override
            public Proposals proposals() {
                return tuning.proposals();
            }

            @Override
            public Decisions decisions() {
                return tuning.decisions();
            }

            @Override
            public TuningSteps tuningSteps() {
                return tuning.steps();
            }

            @Override
            public ProblemSource policyProblems() {
                return tuning.problems();
            }

            @Override
            public List<MigrationStep> listMigrationSteps() {
                return List.of(new TuningMigration(tuning.services()));
            }

            @Override
            public void start(RouteTable table, LeaderScheduler leader) {
                startIngestion(table, leader);
                startCanaryAnalysis(rollouts, leader);
                startFlagGuard(rollouts, table, leader);
                tuning.mount(table);
                leader.every(1, "tuning", tuning::runIteration);
            }

            @Override
            public void writeMetrics(MetricsText out) {
                tuning.metrics().writeTo(out);
            }
        };
    }

    private void startIngestion(RouteTable table, LeaderScheduler leader) {
        new SignalRoutes(access).mount(table);
        new SignalSettingsRoutes(access).mount(table);
        new OtlpRoutes(access, host.memory()).mount(table);
        new LogLineRoutes(access).mount(table);
        new AlertRoutes(alerts).mount(table);
        signals.start();

        leader.every(1, "external-queries", poller::pollDue);
        leader.every(1, "prometheus-import", imports::runRound);
        new Scraper(
                        signals,
                        () -> host.status().get().isLeader(),
                        Duration.ofMillis(host.steps().millis()),
                        host.memory().requests())
                .start(host.timer());
    }

    private void startFlagGuard(RolloutParts rollouts, RouteTable table, LeaderScheduler leader) {
        LeaderFlagLogs logs = new LeaderFlagLogs(signals.signals());
        VariantRollback rollback =
                new VariantRollback(sources.files().pipeline(), rollouts.rollouts(), new Audit(clock));
        new FlagUsageRoutes(new FlagUsageService(reads, signals, logs, clock)).mount(table);
        leader.every(1, "flag-guard", new FlagGuard(reads, logs, rollback, clock)::runRound);
        leader.every(1, "evaluated-flags", new EvaluatedFlagRecorder(reads, logs, clock)::runRound);
    }

    private void startCanaryAnalysis(RolloutParts rollouts, LeaderScheduler leader) {
        CanaryAnalyzer.Dependencies dependencies =
                new CanaryAnalyzer.Dependencies(reads, signals.signals(), rollouts::active, host.workers(), clock);
        CanaryAnalyzer analyzer = new CanaryAnalyzer(dependencies, guards, rolloutTimes);
        leader.every(1, "canary-analysis", () -> Futures.await(analyzer.check()));
    }
}
