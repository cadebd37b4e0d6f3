package dev.attune.services.votes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.model.rollout.RestartScope;
import dev.attune.services.concurrent.Futures;
import dev.attune.services.subscribe.ProposedWrite;
import dev.attune.services.votes.RoundRequest.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Collects the votes on one write from all nodes, and then the reports. It keeps one request open to each node. Not thread-safe; blocks. */
public final class Poll implements AutoCloseable {
    private static final String THIS_NODE = "";
    private static final long TICK_MILLIS = 100;
    private static final long REFRESH_MILLIS = 500;
    // How long to wait for a node that has announced no instance. One may have just connected to it.
    private static final long UNANNOUNCED_MILLIS = 500;

    private final String round = UUID.randomUUID().toString();
    private final LocalVoters local;
    private final VotePeers peers;
    private final InstanceScope scope;
    private final ProposedWrite proposal;
    private final RestartScope restarts;
    private final Map<String, CompletableFuture<NodeTally>> calls = new HashMap<>();
    private final Map<String, NodeTally> tallies = new HashMap<>();
    private final Set<String> contacted = new HashSet<>();
    // The nodes to call, each with the applications whose instances are expected there.
    private Map<String, Set<String>> expected = new HashMap<>();
    private long refreshedMillis;
    private Step step = Step.PREPARE;
    private long revision;

    /** @param restarts the instances that may respond that they need a restart */
    public Poll(
            LocalVoters local, VotePeers peers, InstanceScope scope, ProposedWrite proposal, RestartScope restarts) {
        this.local = local;
        this.peers = peers;
        this.scope = scope;
        this.proposal = proposal;
        this.restarts = restarts;
    }

    /** Returns the votes on a proposal that was planned at this revision. */
    public FleetTally vote(long plannedRevision, VoteTimeouts timeouts) {
        return collectVotes(Step.PREPARE, plannedRevision, timeouts);
    }

    /** Works like {@link #vote}, but the instances run only checks without side effects. */
    public FleetTally voteOnDryRun(long plannedRevision, VoteTimeouts timeouts) {
        return collectVotes(Step.DRY_RUN, plannedRevision, timeouts);
    }

    private FleetTally collectVotes(Step first, long plannedRevision, VoteTimeouts timeouts) {
        step = first;
        revision = plannedRevision;
        long start = nowMillis();
        refreshNodes();
        Map<String, Long> firstVotes = new HashMap<>();
        return collect(tally -> {
            long now = nowMillis();
            if (now - refreshedMillis > REFRESH_MILLIS) refreshNodes();
            tally.listVotedApplications().forEach(each -> firstVotes.putIfAbsent(each, now));
            boolean waitsForNode = !tallies.containsKey(THIS_NODE)
                    || (now - start < UNANNOUNCED_MILLIS && !tallies.keySet().containsAll(expected.keySet()));
            boolean waitsForFirst = (tally.findUnvoted().isPresent() || tally.expectsReconnection())
                    && now - start < timeouts.firstMillis();
            boolean waitsForOthers = tally.listAwaitedApplications().stream()
                    .anyMatch(each ->
                            firstVotes.containsKey(each) && now - firstVotes.get(each) < timeouts.othersMillis());
            return !waitsForNode && !waitsForFirst && !waitsForOthers;
        });
    }

    /** Notes that the write was published at this revision, so that the instances are asked for their reports from now on. */
    public void published(long commitRevision) {
        step = Step.COMMIT;
        revision = commitRevision;
        expected = new HashMap<>();
        tallies.forEach((node, votes) -> expected.put(node, votes.agreed().keySet()));
        tallies.replaceAll((node, votes) -> votes.beforeReports());
        calls.clear();
    }

    /** Returns the reports as soon as they decide the write or a restart is needed, or else when the time is over. */
    public FleetTally awaitReports(long millis) {
        long end = nowMillis() + millis;
        return collect(tally -> !tally.isOpen() || tally.needsRestart() || nowMillis() >= end);
    }

    /** Ends the round on all nodes, without waiting. A node that misses this ends it after a timeout. */
    @Override
    public void close() {
        step = step == Step.COMMIT ? Step.END : Step.ABORT;
        for (String node : contacted) {
            var unused = call(node);
        }
    }

    private FleetTally collect(Predicate<FleetTally> isEnough) {
        while (true) {
            for (String node : expected.keySet()) calls.computeIfAbsent(node, this::call);
            Futures.await(CompletableFuture.anyOf(calls.values().toArray(CompletableFuture[]::new))
                    .completeOnTimeout(NodeTally.UNKNOWN, TICK_MILLIS, TimeUnit.MILLISECONDS));
            calls.entrySet().removeIf(call -> {
                NodeTally news = call.getValue().getNow(null);
                if (news != null && news.version() > 0) tallies.put(call.getKey(), news);
                return news != null;
            });
            FleetTally tally = new FleetTally(tallies.values(), listUnresponsive());
            if (tally.findObjection().isPresent() || isEnough.test(tally)) return tally;
        }
    }

    private List<Response> listUnresponsive() {
        List<Response> unresponsive = new ArrayList<>();
        expected.forEach((node, applications) -> {
            if (findVersion(node) > 0) return;
            for (String each : applications)
                unresponsive.add(new Response(each, "the instances on node " + node, Response.State.AWAITED, ""));
        });
        return unresponsive;
    }

    /** A node that has lost its lease is no longer expected, and its instances connect to the others. */
    private void refreshNodes() {
        expected = new HashMap<>(Futures.await(peers.listServing(scope)));
        expected.put(THIS_NODE, Set.of());
        tallies.keySet().forEach(node -> expected.putIfAbsent(node, Set.of()));
        refreshedMillis = nowMillis();
    }

    private long findVersion(String node) {
        return tallies.getOrDefault(node, NodeTally.UNKNOWN).version();
    }

    /** The result does not fail. After a failure it comes late, so that the node is not called again at once. */
    private CompletableFuture<NodeTally> call(String node) {
        contacted.add(node);
        boolean opens = (step == Step.PREPARE || step == Step.DRY_RUN) && findVersion(node) == 0;
        RoundRequest request = new RoundRequest(
                new RoundRequest.Header(round, step, scope, revision, restarts, findVersion(node)),
                opens ? proposal : null);
        CompletableFuture<NodeTally> response = node.equals(THIS_NODE)
                ? local.handle(request)
                : peers.callVoters(node, request.encode()).thenApply(bytes -> Records.read(bytes, NodeTally.class));
        return response.exceptionally(failure -> NodeTally.UNKNOWN)
                .thenCompose(tally -> tally.version() > 0
                        ? CompletableFuture.completedFuture(tally)
                        : new CompletableFuture<NodeTally>()
                                .completeOnTimeout(tally, TICK_MILLIS, TimeUnit.MILLISECONDS));
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
