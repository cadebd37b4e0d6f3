package dev.attune.server.node;

import dev.attune.http.RequestMemory;
import dev.attune.http.RouteTable;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.services.auth.AccessKeys;
import dev.attune.services.auth.RefusedTokens;
import dev.attune.services.auth.TokenProblems;
import dev.attune.services.auth.departures.UndecidedTokens;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.problems.CurrentReleaseScan;
import dev.attune.services.base.problems.MissingUpgrades;
import dev.attune.services.base.problems.ProblemMonitor;
import dev.attune.services.base.problems.ProblemRecorder;
import dev.attune.services.base.problems.ProblemRoutes;
import dev.attune.services.base.problems.ProblemService;
import dev.attune.services.base.problems.ProblemSources;
import dev.attune.services.delivery.changes.HeldSchedules;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.files.secrets.PlaintextCredentials;
import dev.attune.services.instances.DeniedSecretMonitor;
import dev.attune.services.instances.FileUseRecorder;
import dev.attune.services.instances.Instances;
import dev.attune.services.instances.LaggingInstances;
import dev.attune.services.instances.OverdueRestarts;
import dev.attune.services.instances.bake.OpenHarm;
import dev.attune.services.instances.flags.FlagFinding;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.node.upgrade.KeptSpellings;
import dev.attune.services.node.upgrade.UpgradeService;
import dev.attune.services.notify.delivery.FailingChannels;
import dev.attune.transport.PeerTransport;
import dev.attune.workflows.apply.FailingSources;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.Stream;

/** Connects the sources of problems to a node's list of them. */
final class ProblemWiring {
    private static final long ROUND_SECONDS = 5;
    // Shorter than the other members wait for this node's problems.
    private static final Duration SOURCE_TIMEOUT = Duration.ofSeconds(3);

    private final NodeCore core;
    private final KeyspaceClient store;
    private final Clock clock;
    private final Instances instances;
    private final TokenProblems tokens;
    private final ProblemSources shared;
    private final ProblemSources local;
    private final MissingUpgrades upgrades = new MissingUpgrades();
    private final ProblemMonitor monitor;

    ProblemWiring(NodeCore core, PeerTransport transport, Instances instances, RefusedTokens refused, Clock clock) {
        this.core = core;
        this.clock = clock;
        this.instances = instances;
        store = new KeyspaceClient(core.keyspace());
        shared = new ProblemSources(core.threads().background(), SOURCE_TIMEOUT);
        local = new ProblemSources(core.threads().background(), SOURCE_TIMEOUT);
        tokens = new TokenProblems(store, refused, instances::listTokenUses);
        local.add("tasks", core.threads().failures());
        local.add("tokens", tokens);
        local.add("handshakes", upgrades);
        local.add("foreign nodes", new ForeignNodeProblems(transport.foreignNodes()));
        local.add("restarts", new OverdueRestarts(instances));
        shared.add("channels", new FailingChannels(store));
        shared.add("access keys", AccessKeys.createProblemSource(store));
        shared.add("removed people", new UndecidedTokens(store));
        shared.add("bake times", new OpenHarm(store));
        shared.add("flags", FlagFinding.createProblemSource(store));
        shared.add("schedules", new HeldSchedules(store));
        shared.add("upgrade", UpgradeService.createProblemSource(store));
        shared.add("releases", OutdatedMembers.of(core));
        MemberProblems members = new MemberProblems(core, transport, local, clock);
        monitor = new ProblemMonitor(
                store,
                now -> Stream.of(members, shared)
                        .flatMap(each -> each.find(now).stream())
                        .toList(),
                clock);
    }

    /** Returns the sources that read replicated state, so that every node finds the same. */
    ProblemSources shared() {
        return shared;
    }

    /** Returns the sources that read this node's memory. The other nodes query them. */
    ProblemSources local() {
        return local;
    }

    /** Adds the sources that read the unfinished rollouts. */
    void addRollouts(RolloutParts rollouts) {
        shared.add("rollouts", rollouts.createProblemSource());
        shared.add("guards", rollouts.createGuardProblemSource());
        local.add("instances", new LaggingInstances(instances, rollouts::readTargets));
    }

    /** Adds and starts the source that reads the files of the connected instances. */
    void addSubscriptions(SubscriptionService subscriptions) {
        DeniedSecretMonitor secrets = new DeniedSecretMonitor(instances, subscriptions, core.keyspace());
        local.add("secrets", secrets);
        LeaderTasks.onEveryNode(core.threads()).every(ROUND_SECONDS, "denied-secrets", secrets::runRound);
    }

    ProblemMonitor monitor() {
        return monitor;
    }

    /** Returns whether a proxy keeps clients from connecting to this or another node. */
    boolean areHandshakesFailing() {
        return monitor.latest().stream()
                .anyMatch(each -> each.problem().finding().code().equals(MissingUpgrades.CODE));
    }

    /** Mounts the routes and starts the rounds. */
    void mount(RouteTable table, LeaderTasks leader) {
        new ProblemRoutes(new ProblemService(monitor)).mount(table);
        table.onMissingUpgrade(() -> upgrades.record(clock.millis()));
        LeaderTasks everyNode = LeaderTasks.onEveryNode(core.threads());
        everyNode.every(ROUND_SECONDS, "problem-search", monitor::refresh);
        everyNode.every(
                1,
                "token-departures",
                () -> instances.drainDepartures(use -> tokens.recordDeparture(use, clock.millis())));
        everyNode.every(
                FileUseRecorder.ROUND_SECONDS, "file-uses", new FileUseRecorder(store, instances, clock)::runRound);
        CurrentReleaseScan credentials = PlaintextCredentials.createScan(store);
        shared.add("credentials", credentials);
        everyNode.every(ROUND_SECONDS, "plaintext-credentials", () -> runAsRequest(credentials));
        CurrentReleaseScan spellings = KeptSpellings.createScan(store);
        shared.add("spellings", spellings);
        everyNode.every(ROUND_SECONDS, "yaml-spellings", () -> runAsRequest(spellings));
        everyNode.every(ROUND_SECONDS, "token-returns", tokens::recordReturns);
        ProblemRecorder recorder = new ProblemRecorder(store);
        leader.every(ROUND_SECONDS, "problem-events", () -> {
            long checkedMillis = monitor.latestMillis();
            if (checkedMillis > 0) recorder.record(monitor.latest(), checkedMillis);
        });
        FailingSources sources = new FailingSources(store);
        shared.add("sources", sources);
        leader.every(3_600, "problem-retention", () -> {
            tokens.trim(clock.millis());
            sources.trim(clock.millis());
        });
    }

    /** A scan parses files of any size, so it shares the memory for that with the requests. If it gets none, its next round goes on. */
    private void runAsRequest(CurrentReleaseScan scan) {
        try {
            new RequestMemory(core.host().memory(), () -> true).run(() -> {
                scan.runRound();
                return true;
            });
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.OVERLOADED) throw e;
        }
    }
}
