package dev.attune.simulator.fleet;

import dev.attune.simulator.random.SeededRandom;

/**
 * How a world of rollouts is drawn. Times are in microseconds unless they say otherwise.
 *
 * @param faultTime how long faults happen before the world is healed
 * @param rollouts how many are begun
 * @param gap about how long between two of them
 * @param misbehaving how many of a thousand instances are not honest
 * @param misdeeds how many of a thousand times such a one does what it is not supposed to
 * @param deaths how many of a thousand phases the coordinator does not survive
 * @param cuts about how long between two instances that are cut off, die or stop; 0 for never
 * @param restarts whether instances can be restarted, and rollouts restart them
 */
record FleetOptions(
        int servers,
        int instances,
        long faultTime,
        int rollouts,
        long gap,
        int misbehaving,
        int misdeeds,
        int deaths,
        long cuts,
        boolean restarts,
        Climate climate) {
    /** What goes wrong in a world. */
    enum Climate {
        /** Every fault. */
        HOSTILE,
        /** Nothing that may fail a rollout: instances only stop in an orderly way, are replaced, or abstain. */
        HARMLESS,
        /** The fleet is broken, and releases repair it; see {@link RepairInvariants}. */
        INCIDENT,
        /** Pods come and go for as long as a rollout runs; see {@link Deployer}. */
        DEPLOYMENT,
        /** No process can start with the first release, and each has a new id. */
        CRASH_LOOP,
        /** One process stands still; see {@link FreezeScenario}. */
        FREEZE;

        boolean hasPods() {
            return this == DEPLOYMENT || this == CRASH_LOOP;
        }
    }

    private static final int[] SERVERS = {1, 3, 3, 3, 3, 3, 3, 5};

    static FleetOptions draw(SeededRandom chance, boolean restarts, Climate climate) {
        if (climate == Climate.FREEZE)
            return new FleetOptions(
                    chance.below(4) == 0 ? 3 : 1,
                    (int) chance.between(2, 10),
                    FreezeScenario.BEGIN + 1_000_000,
                    0,
                    500_000,
                    0,
                    0,
                    0,
                    0,
                    false,
                    climate);
        if (climate.hasPods())
            return new FleetOptions(
                    chance.below(4) == 0 ? 3 : 1,
                    (int) chance.between(1, 4),
                    2_500_000,
                    climate == Climate.CRASH_LOOP ? 1 : 2,
                    500_000,
                    0,
                    0,
                    0,
                    0,
                    true,
                    climate);
        boolean harmless = climate != Climate.HOSTILE;
        int servers = SERVERS[chance.below(SERVERS.length)];
        int instances = chance.below(10) == 0 && !restarts ? (int) chance.between(11, 50) : (int) chance.between(1, 10);
        boolean calm = chance.below(3) == 0 || climate == Climate.INCIDENT;
        return new FleetOptions(
                servers,
                instances,
                chance.between(2_000_000, 6_000_000),
                (int) chance.between(2, 10),
                chance.between(50_000, 600_000),
                calm ? 0 : (int) chance.between(50, 600),
                (int) chance.between(100, 700),
                harmless || chance.below(3) == 0 ? 0 : (int) chance.between(20, 300),
                harmless
                        ? chance.between(20_000, 500_000)
                        : chance.below(3) == 0 ? 0 : chance.between(100_000, 1_500_000),
                restarts,
                climate);
    }

    /** Returns whether the servers, the network and the operators cause no trouble. */
    boolean harmless() {
        return climate != Climate.HOSTILE;
    }

    boolean incident() {
        return climate == Climate.INCIDENT;
    }
}
