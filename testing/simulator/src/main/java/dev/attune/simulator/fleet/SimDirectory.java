package dev.attune.simulator.fleet;

import dev.attune.rollout.coordinate.FleetCensus;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.simulator.judge.BrokenInvariant;
import dev.attune.simulator.judge.Invariant;
import dev.attune.simulator.random.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The queries by which a leader learns the instances of each node, and the nodes' leases. Queries are delayed and lost. It checks that a rollout
 * targets every instance that stayed connected to a node with a lease while the targets were chosen.
 */
final class SimDirectory {
    private static final long QUERY_TIMEOUT = 40_000;
    private static final long LEASE = 300_000;
    private static final int LOSS_PERMILLE = 50;

    private final FleetState fleet;
    private final SeededRandom chance;
    private final Map<Integer, Long> renewed = new TreeMap<>();
    private final Set<InstanceRef> departed = new TreeSet<>();
    // For each pending rollout, the sessions that it must not leave out.
    private final Map<Long, List<SimSession>> required = new TreeMap<>();

    SimDirectory(FleetState fleet, SeededRandom chance) {
        this.fleet = fleet;
        this.chance = chance;
    }

    void start() {
        fleet.judge().onMove(this::checkTargets);
        renewLeases();
    }

    /** Lists a pod as departed for longer than its replacement needs to connect. */
    void recordDeparture(InstanceRef pod) {
        departed.add(pod);
        fleet.time().after(2 * Deployer.LAUNCH_MAX, () -> departed.remove(pod));
    }

    private void renewLeases() {
        long now = fleet.time().now();
        for (SimRolloutNode node : fleet.reachable())
            if (!fleet.centre().isPaused(node.number())) renewed.put(node.number(), now);
        renewed.values().removeIf(at -> now - at > LEASE);
        for (List<SimSession> each : required.values()) each.removeIf(session -> !holdsLease(session.node()));
        fleet.time().after(chance.between(5_000, 80_000), this::renewLeases);
    }

    private boolean holdsLease(SimRolloutNode node) {
        return renewed.containsKey(node.number());
    }

    /** Queries every node that holds a lease. Each responds at its own time. */
    void poll(Predicate<SimSession> listed, Consumer<FleetCensus.Poll> done) {
        Map<String, List<InstanceRef>> responses = new TreeMap<>();
        Set<String> pending = new TreeSet<>();
        for (SimRolloutNode node : fleet.nodes().values()) {
            if (!holdsLease(node)) continue;
            String name = "n" + node.number();
            pending.add(name);
            if (!fleet.isHealed() && chance.permille(LOSS_PERMILLE)) continue;
            fleet.time()
                    .after(
                            chance.between(200, 5_000),
                            () -> node.receive(() -> {
                                responses.put(
                                        name,
                                        node.sessions().stream()
                                                .filter(listed)
                                                .map(SimSession::ref)
                                                .toList());
                                pending.remove(name);
                            }));
        }
        fleet.time()
                .after(
                        chance.between(5_000, QUERY_TIMEOUT),
                        () -> done.accept(new FleetCensus.Poll(
                                new TreeMap<>(responses), new TreeSet<>(pending), new TreeSet<>(departed))));
    }

    private void checkTargets(RolloutRecord record) {
        if (record.phase() == Phase.PENDING) {
            List<SimSession> open = new ArrayList<>();
            for (SimRolloutNode node : fleet.reachable()) if (holdsLease(node)) open.addAll(node.sessions());
            required.put(record.number(), open);
            return;
        }
        List<SimSession> sessions = required.remove(record.number());
        Board.Entry entry = fleet.judge().board().entry(record.number());
        if (sessions == null || entry == null || record.phase().isUndo()) return;
        for (SimSession each : sessions)
            if (!each.isClosed() && !entry.targets().containsKey(each.ref()))
                throw new BrokenInvariant(
                        Invariant.EVERY_INSTANCE_ASKED, each.ref() + " is no target of rollout " + record.number());
    }
}
