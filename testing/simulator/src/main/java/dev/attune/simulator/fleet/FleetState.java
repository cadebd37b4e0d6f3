package dev.attune.simulator.fleet;

import dev.attune.simulator.reach.MarkerCoverage;
import dev.attune.simulator.time.EventHeap;
import dev.attune.simulator.time.RunTrace;
import dev.attune.simulator.world.SimCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What all parts of one world of rollouts share. */
final class FleetState {
    private final EventHeap time;
    private final RunTrace trace;
    private final SimCluster centre;
    private final FleetParts parts;
    private final FleetOptions options;
    private final RolloutChecker judge;
    private final MarkerCoverage reach;

    private final TreeMap<Integer, SimRolloutNode> nodes = new TreeMap<>();

    private long lastSession;
    private long lastRollCall;
    private boolean healed;

    FleetState(
            EventHeap time,
            RunTrace trace,
            SimCluster centre,
            FleetParts parts,
            FleetOptions options,
            RolloutChecker judge,
            MarkerCoverage reach) {
        this.time = time;
        this.trace = trace;
        this.centre = centre;
        this.parts = parts;
        this.options = options;
        this.judge = judge;
        this.reach = reach;
    }

    EventHeap time() {
        return time;
    }

    RunTrace trace() {
        return trace;
    }

    SimCluster centre() {
        return centre;
    }

    FleetParts parts() {
        return parts;
    }

    FleetOptions options() {
        return options;
    }

    RolloutChecker judge() {
        return judge;
    }

    MarkerCoverage reach() {
        return reach;
    }

    Map<Integer, SimRolloutNode> nodes() {
        return nodes;
    }

    /** Nodes that can be connected to. */
    List<SimRolloutNode> reachable() {
        List<SimRolloutNode> reachable = new ArrayList<>();
        for (SimRolloutNode node : nodes.values()) if (node.isAlive()) reachable.add(node);
        return reachable;
    }

    /** A node that people may use; null when there is none. */
    @Nullable SimRolloutNode any(dev.attune.simulator.random.SeededRandom chance) {
        List<SimRolloutNode> reachable = reachable();
        return reachable.isEmpty() ? null : chance.one(reachable);
    }

    long newSession() {
        return ++lastSession;
    }

    long newRollCall() {
        return ++lastRollCall;
    }

    boolean isHealed() {
        return healed;
    }

    void heal() {
        healed = true;
    }
}
