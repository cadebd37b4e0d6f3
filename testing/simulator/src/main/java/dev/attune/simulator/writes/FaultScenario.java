package dev.attune.simulator.writes;

import dev.attune.rollout.record.InstanceRef;
import dev.attune.simulator.fault.FaultKind;
import dev.attune.simulator.outcome.ValueEffect;
import dev.attune.simulator.random.SeededRandom;
import java.util.List;

/** Writes good and bad values in bursts, while processes, connections and nodes fail. The seed selects the kinds of fault. */
final class FaultScenario {
    private final WriteWorld world;
    private final SeededRandom random;

    FaultScenario(WriteWorld world) {
        this.world = world;
        this.random = world.random;
    }

    void start() {
        // A quick supervisor turns a fatal value into a crash loop.
        long restartMillis = random.permille(300) ? 300 : 2_000;
        for (String application : SimFile.SHARED.readers())
            for (int i = 1 + random.below(3); i > 0; i--)
                supervise(new InstanceRef(application, application + "-" + i), restartMillis);
        repeat(7_000, () -> {
            for (int i = random.below(3); i >= 0; i--) world.after(random.heavyTail(50, 1_000), this::write);
        });
        if (random.permille(600)) repeat(8_000, this::disturbProcess);
        if (random.permille(500)) repeat(16_000, this::restartNodes);
        if (random.permille(500))
            repeat(random.permille(500) ? 500 : 6_000, () -> {
                world.faults.count(FaultKind.CLIENT_LINK_LOSS);
                drawProcess().cutConnection();
            });
    }

    private void repeat(long pauseMillisMax, Runnable action) {
        world.after(random.between(1, pauseMillisMax), () -> {
            if (world.healed) return;
            action.run();
            repeat(pauseMillisMax, action);
        });
    }

    private void write() {
        VotingNode node = random.one(world.nodes);
        // A run has few writes, so half of them draw any effect with equal chances.
        ValueEffect effect = random.permille(500) ? ValueEffect.GOOD : random.one(List.of(ValueEffect.values()));
        if (node.isAlive())
            world.requests.add(
                    new SimWrite(world, node, random.one(SimFile.ALL), effect, random.permille(200), () -> {}));
    }

    private void supervise(InstanceRef instance, long restartMillis) {
        Runnable restart =
                () -> world.after(random.heavyTail(restartMillis, 40_000), () -> supervise(instance, restartMillis));
        world.processes.put(instance, new VoterProcess(world, instance, restart));
    }

    private VoterProcess drawProcess() {
        return random.one(List.copyOf(world.processes.values()));
    }

    private void disturbProcess() {
        VoterProcess process = drawProcess();
        if (!process.isRunning()) return;
        if (random.permille(400)) process.freeze(random.heavyTail(2_000, 40_000));
        else process.exit(random.permille(500));
    }

    /** A node is back before its lease expires. */
    private void restartNodes() {
        for (VotingNode node : random.permille(300) ? world.nodes : List.of(random.one(world.nodes))) {
            if (!node.isAlive()) continue;
            world.faults.count(FaultKind.CRASH);
            world.note(node.name(), "crashes");
            node.crash();
            world.after(random.heavyTail(2_000, 10_000), () -> {
                world.note(node.name(), "starts");
                world.nodes.set(
                        world.nodes.indexOf(node),
                        new VotingNode(world, node.name(), node.listAnnounced(SimFile.SHARED)));
            });
        }
        world.requests.forEach(SimWrite::failIfNodeIsDown);
    }
}
