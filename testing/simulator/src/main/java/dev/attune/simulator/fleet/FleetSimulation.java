package dev.attune.simulator.fleet;

import dev.attune.rollout.record.Phase;
import dev.attune.simulator.judge.Invariant;
import dev.attune.simulator.outcome.OutcomeCounts;
import dev.attune.simulator.random.SeededRandom;
import dev.attune.simulator.reach.MarkerCoverage;
import dev.attune.simulator.time.EventHeap;
import dev.attune.simulator.time.RunTrace;
import dev.attune.simulator.world.Parts;
import dev.attune.simulator.world.SeedResult;
import dev.attune.simulator.world.SeedRun;
import dev.attune.simulator.world.SimCluster;
import dev.attune.store.StoreOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One seed of rollouts: a cluster and a fleet under faults, then healed, then judged. Everything happens in the calling
 * thread and depends on nothing but the seed and the parts.
 */
public final class FleetSimulation {
    private static final long END_WITHIN = 120_000_000;
    private static final StoreOptions STORE = new StoreOptions(1 << 20, 100_000, 4 << 20);

    private final long seed;
    private final SeededRandom chance;
    private final EventHeap time = new EventHeap();
    private final RunTrace trace;
    private final MarkerCoverage reach = new MarkerCoverage();
    private final List<Instance> instances = new ArrayList<>();
    private final FleetOptions options;
    private final RolloutChecker judge;
    private final SimCluster centre;
    private final FleetState fleet;
    private final Author author;
    private final SimDirectory directory;

    private FleetSimulation(
            long seed, FleetOptions.Climate climate, FleetParts parts, @Nullable Consumer<String> lines) {
        this.seed = seed;
        // So that a seed's cluster is not that of the same seed in the other world.
        chance = new SeededRandom(SeededRandom.mix(seed + 0x726f6c6c6f7574L));
        trace = new RunTrace(time, lines);
        options = FleetOptions.draw(chance.split(), seed % 4 == 0, climate);
        if (lines != null) lines.accept("seed " + seed + ": " + options);
        judge = new RolloutChecker(STORE, reach, instances, options);
        Parts watched = new Parts() {
            @Override
            public Applier applier(int number, Applier store) {
                return (index, command) -> {
                    byte[] result = store.apply(index, command);
                    judge.applied(index, command);
                    return result;
                };
            }
        };
        centre = new SimCluster(time, trace, chance.split(), watched, options.servers(), reach);
        fleet = new FleetState(time, trace, centre, parts, options, judge, reach);
        SeededRandom tempers = chance.split();
        for (int i = 0; i < options.instances() && !climate.hasPods(); i++) {
            InstanceFault temper = tempers.permille(options.misbehaving())
                    ? InstanceFault.ALL[tempers.below(InstanceFault.ALL.length)]
                    : InstanceFault.HONEST;
            if (options.harmless() && temper != InstanceFault.HONEST) temper = InstanceFault.ABSTAINING;
            instances.add(new Instance(fleet, chance.split(), i, temper));
        }

        author = new Author(fleet, chance.split());
        directory = new SimDirectory(fleet, chance.split());
    }

    private static FleetOptions.Climate chooseClimate(long seed) {
        if (seed % 20 == 9 || seed % 40 == 19) return FleetOptions.Climate.DEPLOYMENT;
        if (seed % 40 == 39) return FleetOptions.Climate.CRASH_LOOP;
        if (seed % 20 == 4) return FleetOptions.Climate.INCIDENT;
        return seed % 5 == 2 ? FleetOptions.Climate.HARMLESS : FleetOptions.Climate.HOSTILE;
    }

    /** Runs one seed with the real parts. */
    public static SeedResult run(long seed) {
        return run(seed, FleetParts.real(), null);
    }

    /**
     * Runs one seed.
     *
     * @param lines is given each line of the trace as it happens; null for none
     */
    public static SeedResult run(long seed, FleetParts parts, @Nullable Consumer<String> lines) {
        return new FleetSimulation(seed, chooseClimate(seed), parts, lines).run();
    }

    static SeedResult run(long seed, FleetOptions.Climate climate) {
        return new FleetSimulation(seed, climate, FleetParts.real(), null).run();
    }

    static SeedResult run(long seed, FreezeScenario.Kind kind) {
        FleetSimulation simulation = new FleetSimulation(seed, FleetOptions.Climate.FREEZE, FleetParts.real(), null);
        new FreezeScenario(simulation.fleet, simulation.chance.split(), simulation.instances, kind)
                .start(simulation.author);
        return simulation.run();
    }

    private SeedResult run() {
        return SeedRun.run(seed, time, trace, new SeedRun.Times(options.faultTime(), END_WITHIN), new Course());
    }

    private final class Course implements SeedRun.Course {
        @Override
        public void start() {
            centre.start();
            if (options.harmless()) centre.heal();
            findNodes();
            directory.start();
            for (Instance each : instances) each.start();
            if (options.climate().hasPods()) {
                Deployer deployer = new Deployer(fleet, chance.split(), instances, directory);
                new DeploymentInvariants(fleet, instances, deployer).start();
                deployer.start();
            }
            author.start();
            cut(chance.split());
            killCoordinators(chance.split());
        }

        @Override
        public void heal() {
            if (!options.harmless()) centre.heal();
            fleet.heal();
            for (Instance each : instances) each.heal();
        }

        /** Every rollout ends, and everyone has what is current. */
        @Override
        public String missing() {
            centre.retireRemoved();
            // A real node that is no member is not ready, so its instances connect elsewhere.
            for (SimRolloutNode node : fleet.reachable())
                if (!centre.isMember(node.number())) node.sessions().forEach(SimSession::close);
            return judge.missing();
        }

        @Override
        public Invariant unmet() {
            return judge.board().running().isEmpty() ? Invariant.UNIFORM_FLEET : Invariant.ROLLOUTS_END;
        }

        @Override
        public void judge() {
            // RolloutChecker has checked every step.
        }

        @Override
        public SeedResult.Figures figures() {
            return new SeedResult.Figures(
                    time.executed(),
                    time.now(),
                    judge.board().newest(),
                    judge.board().newest() - judge.board().running().size(),
                    centre.ledger().chosenIndex(),
                    false,
                    centre.counts(),
                    reach,
                    new OutcomeCounts());
        }
    }

    /** Servers that join have nodes, too. */
    private void findNodes() {
        for (int number : centre.cluster().servers())
            if (!fleet.nodes().containsKey(number))
                fleet.nodes().put(number, new SimRolloutNode(fleet, directory, chance.split(), number));
        time.after(100_000, this::findNodes);
    }

    private void cut(SeededRandom drawn) {
        if (options.cuts() == 0) return;
        time.after(drawn.between(1_000, options.cuts() * 2), () -> {
            if (fleet.isHealed()) return;
            Instance victim = drawn.one(instances);
            int kind = drawn.below(options.harmless() ? 8 : 20);
            if (options.incident()) victim.killIfBroken();
            else if (kind == 0) instances.forEach(Instance::redeploy);
            else if (kind < 8) victim.redeploy();
            else if (kind < 12) victim.crash();
            else victim.cutOff(drawn.heavyTail(100_000, 3_000_000));
            cut(drawn);
        });
    }

    /** The leader does not survive some phases. */
    private void killCoordinators(SeededRandom drawn) {
        judge.onMove(record -> {
            if (fleet.isHealed() || record.phase().isEnd() || !drawn.permille(options.deaths())) return;
            // A step before the end of the phase that is interesting is as likely as one after its beginning.
            time.after(drawn.between(0, record.phase() == Phase.QUEUED ? 1_000 : 60_000), () -> {
                for (int number : fleet.nodes().keySet())
                    if (!fleet.isHealed() && centre.life(number) != null && centre.leads(number))
                        centre.crash(number, drawn.below(2) == 0);
            });
        });
    }
}
