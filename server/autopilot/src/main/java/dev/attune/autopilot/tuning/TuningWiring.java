package dev.attune.autopilot.tuning;

import dev.attune.autopilot.tuning.api.NewestDecisions;
import dev.attune.autopilot.tuning.api.OverrideRoutes;
import dev.attune.autopilot.tuning.api.PendingProposals;
import dev.attune.autopilot.tuning.api.TuneRoutes;
import dev.attune.autopilot.tuning.api.UnsupportedPolicies;
import dev.attune.autopilot.tuning.describe.PolicyDescriptionRoutes;
import dev.attune.autopilot.tuning.describe.PolicyDescriptionService;
import dev.attune.autopilot.tuning.engine.PolicySignals;
import dev.attune.autopilot.tuning.engine.TuningHost;
import dev.attune.autopilot.tuning.engine.TuningMetrics;
import dev.attune.autopilot.tuning.engine.TuningServices;
import dev.attune.autopilot.tuning.service.BacktestService;
import dev.attune.autopilot.tuning.service.DecisionService;
import dev.attune.autopilot.tuning.service.OverrideService;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.service.StepReverter;
import dev.attune.consensus.LogStatus;
import dev.attune.http.RouteTable;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyCache;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.node.autopilot.Decisions;
import dev.attune.services.node.autopilot.Proposals;
import dev.attune.services.node.autopilot.TuningSteps;
import dev.attune.services.write.publish.FileServices;
import java.time.Clock;
import java.util.function.Supplier;

/** Wires the tuning services and routes of a node. */
public final class TuningWiring {
    private final TuningMetrics metrics = new TuningMetrics();
    private final TuningServices services;
    private final TuningHost host;
    private final TuneRoutes routes;
    private final OverrideRoutes switches;
    private final PolicyDescriptionRoutes descriptions;
    private final Proposals proposals;
    private final Decisions newest;
    private final TuningSteps steps;
    private final ProblemSource problems;

    /**
     * The dependencies of tuning.
     *
     * @param status this member's view of the log
     */
    public record Dependencies(
            Keyspace keyspace,
            FileServices files,
            PolicyTexts policies,
            InstanceReader instances,
            RolloutOperations rollouts,
            Audit audit,
            PolicySignals signals,
            Supplier<LogStatus> status,
            Clock clock) {}

    public TuningWiring(Dependencies given) {
        KeyspaceClient reads = new KeyspaceClient(given.keyspace());
        PolicyCache cachedPolicies = given.files().policyCache();
        services = new TuningServices(
                reads,
                given.instances(),
                given.files().pipeline(),
                given.rollouts(),
                given.audit(),
                given.signals(),
                cachedPolicies,
                metrics,
                given.clock());
        PolicyQueryService views = new PolicyQueryService(reads, services.instances(), cachedPolicies);
        DecisionService decisions = new DecisionService(services, views);
        OverrideService overrides =
                new OverrideService(services, views, given.files().publisher());
        BacktestService backtests = new BacktestService(services, given.policies());
        host = new TuningHost(services, given.status());
        routes = new TuneRoutes(views, decisions, overrides, backtests, given.clock());
        proposals = new PendingProposals(views, given.clock());
        newest = new NewestDecisions(views);
        steps = new StepReverter(newest, views, decisions, given.clock());
        problems = new UnsupportedPolicies(reads, cachedPolicies);
        switches = new OverrideRoutes(overrides);
        descriptions =
                new PolicyDescriptionRoutes(new PolicyDescriptionService(services.reads(), views, cachedPolicies));
    }

    public void mount(RouteTable table) {
        routes.mount(table);
        switches.mount(table);
        descriptions.mount(table);
    }

    /** Runs the policies that are due. Blocks. Call it about once a second on the leader, never concurrently. */
    public void runIteration() {
        host.runIteration();
    }

    /** Returns the source of the proposals that await approval. */
    public Proposals proposals() {
        return proposals;
    }

    /** Returns the source of recent decisions. */
    public Decisions decisions() {
        return newest;
    }

    public TuningSteps steps() {
        return steps;
    }

    public TuningServices services() {
        return services;
    }

    public ProblemSource problems() {
        return problems;
    }

    public TuningMetrics metrics() {
        return metrics;
    }
}
