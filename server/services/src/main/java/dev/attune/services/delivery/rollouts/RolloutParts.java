package dev.attune.services.delivery.rollouts;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.http.RouteTable;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.delivery.rollouts.execution.Enrolment;
import dev.attune.services.delivery.rollouts.execution.QueuedStart;
import dev.attune.services.delivery.rollouts.execution.RolloutMetrics;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.delivery.rollouts.execution.TransitionWriter;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.files.read.FileService;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.write.WritePipeline;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Wires a node's rollout components. */
public final class RolloutParts {
    private final RolloutMetrics metrics = new RolloutMetrics();
    private final KeyspaceClient reads;
    private final RolloutNode node;
    private final RolloutOperations service;
    private final RolloutService rollouts;
    private final RestartService restarts;

    public RolloutParts(
            RolloutNode.Dependencies given,
            WritePipeline pipeline,
            FileService files,
            InstanceDirectory instances,
            Audit audit,
            GuardCheck guards) {
        reads = new KeyspaceClient(given.keyspace());
        Enrolment enrolment = new Enrolment(reads, instances, given.measured());
        TransitionWriter writer = new TransitionWriter(
                reads,
                audit,
                given.clock(),
                metrics,
                enrolment::listSilentCandidates,
                Optional.of(new QueuedStart(reads, pipeline)));
        node = new RolloutNode(given, writer, enrolment, metrics);

        service = new RolloutOperations(
                reads,
                pipeline,
                audit,
                given.clock(),
                writer,
                new RolloutOperations.Dependencies(
                        enrolment, given.workers(), guards, given.memory().rollouts(), pipeline.rolloutIndex()));
        rollouts = new RolloutService(service);
        restarts = new RestartService(reads, files, audit, given.clock());
    }

    /** Returns the registry in which sessions register their voting subscriptions. */
    public Voters voters() {
        return node;
    }

    /** The rollouts that have not ended, as this node sees them. */
    public CompletableFuture<List<Rollout>> active() {
        return node.active();
    }

    /** Returns the rollout operations for internal callers, which need no permissions. */
    public RolloutOperations service() {
        return service;
    }

    /** Returns the rollout operations with permission checks, for API callers. */
    public RolloutService rollouts() {
        return rollouts;
    }

    public ProblemSource createProblemSource() {
        return new PausedRollouts(this::listUnfinished);
    }

    public ProblemSource createGuardProblemSource() {
        return new HeldRollouts(reads, this::listUnfinished);
    }

    /** Returns a test of whether an instance now takes part in an unfinished rollout. Blocks. */
    public Predicate<InstanceRecord.Spec> readTargets() {
        List<Rollout> active = Futures.await(node.active().orTimeout(3, TimeUnit.SECONDS));
        return instance -> active.stream()
                .anyMatch(each -> each.record().environment().equals(instance.environment())
                        && each.targets().containsKey(new InstanceRef(instance.application(), instance.id())));
    }

    private List<RolloutRecord> listUnfinished() {
        return Futures.await(node.listRecords().orTimeout(3, TimeUnit.SECONDS));
    }

    public RolloutMetrics meters() {
        return metrics;
    }

    /** Mounts the routes and starts watching the rollouts. */
    public void mount(RouteTable table) {
        new RolloutRoutes(rollouts).mount(table);
        new RestartRoutes(restarts).mount(table);
        node.start();
    }
}
