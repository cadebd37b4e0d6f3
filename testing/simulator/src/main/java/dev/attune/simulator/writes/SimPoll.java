package dev.attune.simulator.writes;

import dev.attune.rollout.write.NodeTally;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.rollout.write.WriteDecision;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.rollout.write.WriteVerdict;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Hosts the {@link WriteDecision} of one attempt of a write. It keeps one request open to each node. */
final class SimPoll {
    static final long VOTE_MILLIS = 2_000;

    private static final long RETRY_MILLIS = 250;

    private final WriteWorld world;
    private final VotingNode node;
    private final long number;
    private final SimVoteRound.Proposal proposal;
    private final WriteDecision decision;
    private final Map<String, Consumer<Runnable>> channels = new TreeMap<>();

    /** The vote, or the wait for the reports. */
    private static final class Step {
        // 0 during the vote.
        final long commitRevision;
        final Consumer<WriteVerdict> then;
        final Set<String> called = new HashSet<>();
        boolean decided;

        Step(long commitRevision, Consumer<WriteVerdict> then) {
            this.commitRevision = commitRevision;
            this.then = then;
        }
    }

    SimPoll(WriteWorld world, VotingNode node, SimFile.Release release, Set<String> seenApplications) {
        this.world = world;
        this.node = node;
        number = SimFile.FIRST_WRITE + world.nextNumber();
        proposal = new SimVoteRound.Proposal(release, world.log.revision());
        decision = new WriteDecision(WriteTimeouts.of(VOTE_MILLIS, false), seenApplications, any -> true, world.now());
    }

    long number() {
        return number;
    }

    void vote(Consumer<WriteVerdict> then) {
        callNodes(new Step(0, then));
    }

    void awaitReports(long revision, long untilMillis, Consumer<WriteVerdict> then) {
        decision.published(untilMillis);
        callNodes(new Step(revision, then));
    }

    void close() {
        channels.forEach((name, channel) -> channel.accept(() -> findNode(name).closeRound(number)));
    }

    private void callNodes(Step step) {
        if (step.commitRevision == 0) decision.listed(world.parts.readRoster(readRoster()));
        for (String each : decision.listNodes()) if (step.called.add(each)) call(each, step);
    }

    private VoterRoster readRoster() {
        Map<String, Set<String>> others = new TreeMap<>();
        Set<String> applications = new TreeSet<>();
        for (VotingNode each : world.nodes) {
            Set<String> announced = each.listAnnounced(proposal.release().file());
            applications.addAll(announced);
            if (!each.equals(node)) others.put(each.name(), announced);
        }
        return new VoterRoster(others, applications, Set.of(), Set.of());
    }

    private VotingNode findNode(String name) {
        return world.nodes.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(node);
    }

    private void call(String name, Step step) {
        long version = decision.findVersion(name);
        channels.computeIfAbsent(name, none -> world.openChannel()).accept(() -> {
            VotingNode callee = findNode(name);
            Optional<SimVoteRound> round = callee.isAlive()
                    ? callee.findRound(number, step.commitRevision == 0 && version == 0 ? proposal : null)
                    : Optional.empty();
            if (round.isEmpty()) {
                node.after(RETRY_MILLIS, () -> tallied(name, step, NodeTally.UNKNOWN));
                return;
            }
            if (step.commitRevision != 0) round.get().commit(step.commitRevision);
            round.get().awaitNews(version, tally -> node.after(world.drawDelay(), () -> tallied(name, step, tally)));
        });
    }

    private void tallied(String name, Step step, NodeTally tally) {
        if (step.decided) return;
        step.called.remove(name);
        decision.tallied(name, tally);
        Optional<WriteVerdict> verdict = world.parts.decide(decision, world.now());
        step.decided = verdict.isPresent();
        verdict.ifPresentOrElse(step.then, () -> callNodes(step));
    }
}
