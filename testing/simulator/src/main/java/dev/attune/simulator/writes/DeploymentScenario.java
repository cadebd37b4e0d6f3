package dev.attune.simulator.writes;

import dev.attune.rollout.record.InstanceRef;
import dev.attune.simulator.outcome.ValueEffect;
import dev.attune.simulator.random.SeededRandom;

/** Writes only good values, one at a time for each file, among deployments, scale-downs and short jobs. */
final class DeploymentScenario {
    private final WriteWorld world;
    private final SeededRandom random;

    DeploymentScenario(WriteWorld world) {
        this.world = world;
        this.random = world.random;
    }

    void start() {
        for (String application : SimFile.SHARED.readers()) {
            boolean job = random.permille(300);
            for (int i = random.permille(500) ? 1 : 2 + random.below(2); i > 0; i--)
                run(createInstance(application), job ? 1_000 : 8_000);
        }
        SimFile.ALL.forEach(this::keepWriting);
    }

    private InstanceRef createInstance(String application) {
        return new InstanceRef(application, application + "-" + world.nextNumber());
    }

    /** Runs a process for a while. Its successor has the same id, or another one and may overlap it. A scale-down leaves none. */
    private void run(InstanceRef instance, long lifeMillisMax) {
        if (world.healed) return;
        VoterProcess process = new VoterProcess(world, instance, () -> world.processes.remove(instance));
        world.processes.put(instance, process);
        long lifeMillis = random.between(1, lifeMillisMax);
        world.after(lifeMillis, () -> {
            if (!world.healed) process.exit(true);
        });
        if (random.permille(100)) return;
        if (random.permille(400))
            world.after(lifeMillis + random.heavyTail(200, 20_000), () -> run(instance, lifeMillisMax));
        else
            world.after(
                    random.between(lifeMillis / 2, lifeMillis + 2_000),
                    () -> run(createInstance(instance.application()), lifeMillisMax));
    }

    private void keepWriting(SimFile file) {
        world.after(random.between(1, 3_000), () -> {
            ValueEffect effect = random.permille(300) ? ValueEffect.SLOW : ValueEffect.GOOD;
            if (!world.healed)
                world.requests.add(
                        new SimWrite(world, random.one(world.nodes), file, effect, false, () -> keepWriting(file)));
        });
    }
}
