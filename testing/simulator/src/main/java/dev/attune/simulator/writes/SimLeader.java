package dev.attune.simulator.writes;

import dev.attune.rollout.coordinate.Coordinator;
import dev.attune.rollout.coordinate.CoordinatorInput;
import dev.attune.rollout.coordinate.FleetCensus;
import dev.attune.rollout.coordinate.Presence;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.simulator.reach.WriteMarker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Hosts the {@link Coordinator} on one node until that crashes, and hands over the writes of failed nodes. */
final class SimLeader {
    private static final long ABANDONED_MILLIS = WriteTimeouts.RESPONSE_MILLIS + 2_000;

    private final WriteWorld world;
    private final VotingNode node;
    private final Map<Long, Long> firstSeenMillis = new HashMap<>();
    private final Map<Long, Presence> presences = new HashMap<>();
    private final FleetCensus census = new FleetCensus();

    SimLeader(WriteWorld world, VotingNode node) {
        this.world = world;
        this.node = node;
    }

    /** Runs now, and then a few times a second. */
    void run() {
        if (!node.isAlive()) {
            world.after(
                    world.random.between(500, 2_000), () -> new SimLeader(world, world.random.one(world.nodes)).run());
            return;
        }
        for (long each : world.log.listOpenWrites()) {
            if (world.now() - firstSeenMillis.computeIfAbsent(each, none -> world.now()) < ABANDONED_MILLIS) continue;
            world.mark(WriteMarker.ADOPTED_BY_LEADER);
            world.log.handOver(each);
        }
        world.log.rollouts().all().values().forEach(each -> step(each.copy()));
        world.after(world.random.between(10, 700), this::run);
    }

    private void step(Rollout rollout) {
        RolloutRecord record = rollout.record();
        long now = world.now();
        FleetCensus.Poll poll = poll(SharedLog.findFile(record.plan()));
        Optional<SortedSet<InstanceRef>> concerned = record.phase() == Phase.PENDING
                ? poll.forStrategy(record.plan().strategy()).findTargets()
                : Optional.of(poll.findNewcomers(rollout, world.log.rollouts().revision()));
        if (concerned.isEmpty()) return;
        Presence presence = presences.computeIfAbsent(record.number(), none -> new Presence());
        presence.observe(now, rollout.targets().keySet(), census.update(poll(SimFile.SHARED)));
        long elapsed = presence.elapsedMillis(now, record.step());
        Coordinator.step(
                        rollout,
                        new CoordinatorInput(
                                concerned.get(), presence.absentMillis(now), elapsed, now, List.of(), false, null))
                .ifPresent(next -> world.after(world.drawDelay(), () -> world.log.execute(rollout, next)));
    }

    private FleetCensus.Poll poll(SimFile file) {
        Map<String, List<InstanceRef>> responses = new TreeMap<>();
        Set<String> pending = new TreeSet<>();
        for (VotingNode each : world.nodes) {
            if (each.isAlive())
                responses.put(
                        each.name(),
                        each.listSessions(file).stream()
                                .map(VoterSession::instance)
                                .toList());
            if (!each.listInherited(file).isEmpty()) pending.add(each.name());
        }
        return new FleetCensus.Poll(responses, pending);
    }
}
