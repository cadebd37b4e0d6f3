package dev.attune.simulator.fleet;

import dev.attune.simulator.random.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/** Scales the fleet, evicts its pods, and replaces them with surge pods of another image. It does not rest while a rollout runs. */
final class Deployer {
    static final long LAUNCH_MAX = 600_000;
    private static final int PODS_MAX = 6;

    private final FleetState fleet;
    private final SeededRandom chance;
    private final List<Instance> pods;
    private final SimDirectory directory;
    private final PodImage running;
    private final PodImage next;
    private final long gap;
    private final List<Long> evictions = new ArrayList<>();
    private Runnable beforeRemoval = () -> {};
    private int created;

    Deployer(FleetState fleet, SeededRandom chance, List<Instance> pods, SimDirectory directory) {
        this.directory = directory;
        this.fleet = fleet;
        this.chance = chance;
        this.pods = pods;
        PodImage healthy = chance.below(4) == 0 ? PodImage.QUITTING : PodImage.FIRST;
        running = fleet.options().climate() == FleetOptions.Climate.CRASH_LOOP ? PodImage.NEEDS_REPAIR : healthy;
        next = chance.one(List.of(running, PodImage.SECOND, PodImage.BROKEN));
        gap = chance.between(300_000, 1_500_000);
    }

    void beforeRemoval(Runnable listener) {
        beforeRemoval = listener;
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
            case 1 -> evict(victim);
            case 2 -> add(running);
            default -> {
                Instance surge = add(next);
                fleet.time().after(Instance.POD_START_MAX, () -> {
                    if (surge.isServing()) remove(victim);
                });
            }
        }
    }

    /** The replacement needs some time before it connects. */
    private void evict(Instance victim) {
        remove(victim);
        if (pods.contains(victim)) {
            add(running);
            remove(victim);
            return;
        }
        Long now = fleet.time().now();
        evictions.add(now);
        fleet.time().after(chance.between(0, LAUNCH_MAX), () -> {
            evictions.remove(now);
            add(running);
        });
    }

    /** Returns whether a pod was evicted before this time, and its replacement has not been launched. */
    boolean isReplacingSince(long time) {
        return evictions.stream().anyMatch(each -> each < time);
    }

    private Instance add(PodImage image) {
        boolean changesId = image == PodImage.NEEDS_REPAIR || (image == PodImage.BROKEN && chance.below(2) == 0);
        Instance pod = new Instance(fleet, chance.split(), created++, InstanceFault.HONEST);
        pods.add(pod);
        pod.startPod(image, changesId);
        return pod;
    }

    private void remove(Instance pod) {
        beforeRemoval.run();
        if (pods.size() > 1 && pod.isConnected() && pods.remove(pod)) {
            directory.recordDeparture(pod.ref());
            pod.delete();
        }
    }
}
