package dev.attune.simulator.fleet;

import dev.attune.simulator.random.SeededRandom;
import java.util.List;

/** Scales the fleet, evicts its pods, and replaces them with surge pods of another image. It does not rest while a rollout runs. */
final class Deployer {
    private static final int PODS_MAX = 6;

    private final FleetState fleet;
    private final SeededRandom chance;
    private final List<Instance> pods;
    private final PodImage running;
    private final PodImage next;
    private final long gap;
    private int created;

    Deployer(FleetState fleet, SeededRandom chance, List<Instance> pods) {
        this.fleet = fleet;
        this.chance = chance;
        this.pods = pods;
        PodImage healthy = chance.below(4) == 0 ? PodImage.QUITTING : PodImage.FIRST;
        running = fleet.options().climate() == FleetOptions.Climate.CRASH_LOOP ? PodImage.NEEDS_REPAIR : healthy;
        next = chance.one(List.of(running, PodImage.SECOND, PodImage.BROKEN));
        gap = chance.between(300_000, 1_500_000);
    }

    void start() {
        for (int i = 0; i < fleet.options().instances(); i++) add(running);
        if (running != PodImage.NEEDS_REPAIR) schedule();
    }

    private void schedule() {
        fleet.time().after(chance.between(10_000, gap), () -> {
            if (fleet.isHealed() && fleet.judge().board().running().isEmpty()) return;
            act();
            schedule();
        });
    }

    private void act() {
        Instance victim = chance.one(pods);
        switch (pods.size() >= PODS_MAX ? 0 : chance.below(5)) {
            case 0 -> remove(victim);
            case 1 -> {
                add(running);
                remove(victim);
            }
            case 2 -> add(running);
            default -> {
                Instance surge = add(next);
                fleet.time().after(Instance.POD_START_MAX, () -> {
                    if (surge.isServing()) remove(victim);
                });
            }
        }
    }

    private Instance add(PodImage image) {
        boolean changesId = image == PodImage.NEEDS_REPAIR || (image == PodImage.BROKEN && chance.below(2) == 0);
        Instance pod = new Instance(fleet, chance.split(), created++, InstanceFault.HONEST);
        pods.add(pod);
        pod.startPod(image, changesId);
        return pod;
    }

    private void remove(Instance pod) {
        if (pods.size() > 1 && pod.isConnected() && pods.remove(pod)) pod.delete();
    }
}
