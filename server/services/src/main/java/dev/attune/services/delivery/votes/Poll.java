package dev.attune.services.delivery.votes;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.http.CallerDeadline;
import dev.attune.http.RequestWarnings;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.Response;
import dev.attune.rollout.write.ForecastGroup;
import dev.attune.rollout.write.NodeTally;
import dev.attune.rollout.write.WriteDecision;
import dev.attune.rollout.write.WriteVerdict;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.delivery.votes.RoundRequest.Step;
import dev.attune.services.instances.subscribe.ProposedWrite;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/** Feeds the tallies of all nodes to the {@link WriteDecision} of one write. It keeps one request open to each node. Not thread-safe; blocks. */
public final class Poll implements AutoCloseable {
    private static final long TICK_MILLIS = 100;
    private static final SharedTick TICK = new SharedTick(TICK_MILLIS);
    private static final long REMAINING_MILLIS = 1_000;

    private final UUID round = UUID.randomUUID();
    private final LocalVoters local;
    private final VotePeers peers;
    private final InstanceScope scope;
    private final ProposedWrite proposal;
    private final RestartScope restarts;
    private final WriteDecision decision;
    private final Map<String, CompletableFuture<NodeTally>> calls = new HashMap<>();
    private final Set<String> contacted = new HashSet<>();
    private long listAtMillis = Long.MIN_VALUE;
    private Step step = Step.PREPARE;
    private long revision;

    /**
     * @param restarts the instances that may respond that they need a restart
     * @param decision creates the decision for a start time
     */
    public Poll(
            LocalVoters local,
            VotePeers peers,
            InstanceScope scope,
            ProposedWrite proposal,
            RestartScope restarts,
            LongFunction<WriteDecision> decision) {
        this.local = local;
        this.peers = peers;
        this.scope = scope;
        this.proposal = proposal;
        this.restarts = restarts;
        this.decision = decision.apply(nowMillis());
    }

    /** Returns the number of the write, with which it must lock its files. */
    public long number() {
        return RoundRequest.toNumber(round);
    }

    /** Returns the verdict on a proposal that was planned at this revision. Warns of silent nodes. Fails as soon as the caller has gone. */
    public WriteVerdict vote(long plannedRevision) {
        revision = plannedRevision;
        WriteVerdict verdict = awaitVerdict();
        // A rejection does not wait for the other nodes.
        if (verdict.tally().findObjection().isEmpty()) {
            decision.listSilentNodes().forEach(peers.census()::recordSilence);
            warnOfSilence(decision.listSilentNodes());
        }
        return verdict;
    }

    /** Warns the writer of nodes that could not be asked. */
    public static void warnOfSilence(Collection<String> nodes) {
        for (String each : nodes)
            RequestWarnings.add(
                    WarningCode.NODE_UNREACHABLE,
                    "node " + each + " did not respond, so any instances on it have not checked the release");
    }

    /** Works like {@link #vote}, but the instances run only checks without side effects. */
    public WriteVerdict voteOnDryRun(long plannedRevision) {
        step = Step.DRY_RUN;
        return vote(plannedRevision);
    }

    /** Returns the forecasts of a dry run. */
    public List<ForecastGroup> listForecasts() {
        return decision.listForecasts();
    }

    /** Notes that the write was published at this revision. The instances then have this long for their reports. */
    public void published(long commitRevision, long reportMillis) {
        step = Step.COMMIT;
        revision = commitRevision;
        decision.published(nowMillis() + reportMillis);
        calls.clear();
    }

    /** Returns the verdict of the present step. */
    public WriteVerdict awaitVerdict() {
        while (true) {
            if (step != Step.COMMIT && nowMillis() >= listAtMillis) {
                decision.listed(peers.readRoster(scope));
                listAtMillis = nowMillis() + 2 * TICK_MILLIS;
            }
            receiveTallies();
            if (step != Step.COMMIT) CallerDeadline.requireWaiting();
            Optional<WriteVerdict> verdict = decision.decide(nowMillis());
            if (verdict.isPresent()) return verdict.get();
        }
    }

    /** Returns the responses after an objection, which does not wait for the others. They get a moment to arrive. */
    public FleetTally awaitRemaining() {
        long endMillis = nowMillis() + CallerDeadline.limit(REMAINING_MILLIS);
        FleetTally tally = decision.sum();
        while (tally.findObjection().isPresent() && tally.has(Response.State.AWAITED) && nowMillis() < endMillis) {
            receiveTallies();
            tally = decision.sum();
        }
        return tally;
    }

    private void receiveTallies() {
        for (String node : decision.listNodes()) calls.computeIfAbsent(node, this::call);
        Futures.await(TICK.limit(CompletableFuture.anyOf(calls.values().toArray(CompletableFuture[]::new))));
        calls.entrySet().removeIf(call -> {
            NodeTally news = call.getValue().getNow(null);
            if (news != null) decision.tallied(call.getKey(), news);
            return news != null;
        });
    }

    /** Ends the round on all nodes, without waiting. A node that misses this ends it after a timeout. */
    @Override
    public void close() {
        step = step == Step.COMMIT ? Step.END : Step.ABORT;
        for (String node : contacted) {
            var unused = send(node);
        }
    }

    /** The result does not fail. After a failure it comes late, so that the node is not called again at once. */
    private CompletableFuture<NodeTally> call(String node) {
        contacted.add(node);
        return send(node)
                .exceptionally(failure -> NodeTally.UNKNOWN)
                .thenCompose(tally -> tally.version() > 0
                        ? CompletableFuture.completedFuture(tally)
                        : new CompletableFuture<NodeTally>()
                                .completeOnTimeout(tally, TICK_MILLIS, TimeUnit.MILLISECONDS));
    }

    private CompletableFuture<NodeTally> send(String node) {
        long version = decision.findVersion(node);
        boolean opens = (step == Step.PREPARE || step == Step.DRY_RUN) && version == 0;
        RoundRequest request = new RoundRequest(
                new RoundRequest.Header(round, step, scope, revision, restarts, version), opens ? proposal : null);
        return node.equals(WriteDecision.THIS_NODE)
                ? local.handle(request)
                : peers.callVoters(node, request.encode()).thenApply(bytes -> Records.read(bytes, NodeTally.class));
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
