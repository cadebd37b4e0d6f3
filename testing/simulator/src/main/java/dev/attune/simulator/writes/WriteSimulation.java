package dev.attune.simulator.writes;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.judge.BrokenInvariant;
import dev.attune.simulator.judge.Invariant;
import dev.attune.simulator.outcome.OutcomeChecker;
import dev.attune.simulator.outcome.OutcomeCounts;
import dev.attune.simulator.outcome.RecordedWrite;
import dev.attune.simulator.outcome.RunConditions;
import dev.attune.simulator.outcome.ValueEffect;
import dev.attune.simulator.outcome.WriteHistory;
import dev.attune.simulator.outcome.WriteResponse;
import dev.attune.simulator.outcome.WriteWorkload;
import dev.attune.simulator.world.SeedResult;
import dev.attune.simulator.world.SeedRun;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One seed of checked writes: a workload, and then the {@link OutcomeChecker}. */
public final class WriteSimulation implements SeedRun.Course {
    private static final long FAULT_MILLIS = 20_000;
    private static final long END_MILLIS = 180_000;
    // Longer than an update and its report can be in flight.
    private static final long QUIET_MILLIS = 1_500;

    private final WriteWorld world;
    private final WriteWorkload workload;
    private final OutcomeCounts outcomes = new OutcomeCounts();
    private long busyMillis;

    private WriteSimulation(WriteWorld world, WriteWorkload workload) {
        this.world = world;
        this.workload = workload;
    }

    /**
     * Runs one seed on the calling thread.
     *
     * @param lines gets each line of the trace; null for none
     */
    public static SeedResult run(
            long seed, WriteWorkload workload, WriteParts parts, @Nullable Consumer<String> lines) {
        WriteWorld world = new WriteWorld(seed, parts, lines);
        return SeedRun.run(
                seed,
                world.time,
                world.trace,
                new SeedRun.Times(FAULT_MILLIS * 1_000, END_MILLIS * 1_000),
                new WriteSimulation(world, workload));
    }

    @Override
    public void start() {
        SimFile.ALL.forEach(this::create);
        for (int i = world.random.permille(500) ? 1 : 3; i > 0; i--)
            world.nodes.add(new VotingNode(world, "n" + i, Set.of()));
        new SimLeader(world, world.nodes.get(0)).run();
        if (workload == WriteWorkload.FAULTS) new FaultScenario(world).start();
        else new DeploymentScenario(world).start();
    }

    private void create(SimFile file) {
        String id = ValueEffect.GOOD.toValue(world.nextNumber());
        Map<String, String> values = new TreeMap<>();
        file.keys().forEach(key -> values.put(key, id));
        world.log.publish(new SimFile.Release(file, 1, id, values));
        world.writes.add(new RecordedWrite(
                id,
                RecordedWrite.Mode.IMMEDIATE,
                file.name(),
                values,
                0,
                0,
                WriteResponse.of(WriteResponse.Outcome.RELEASED, "", "")));
    }

    @Override
    public void heal() {
        world.healed = true;
        busyMillis = world.now();
    }

    @Override
    public String missing() {
        String work = findUnfinished();
        if (!work.isEmpty()) busyMillis = world.now();
        return work.isEmpty() && world.now() - busyMillis < QUIET_MILLIS ? "messages are in flight" : work;
    }

    private String findUnfinished() {
        for (SimWrite each : world.requests) if (!each.hasEnded()) return "a write has no outcome";
        for (SimFile each : SimFile.ALL) if (world.log.head(each).lock() != 0) return "a file is locked";
        for (VoterProcess each : world.processes.values()) if (!each.isIdle()) return "an instance is down or busy";
        return "";
    }

    @Override
    public Invariant unmet() {
        return Invariant.TRUE_OUTCOME;
    }

    /** A writer that got no response can still read which applications the write's rollout names as unchecked. */
    private RecordedWrite addUnchecked(RecordedWrite write) {
        if (write.response().outcome() != WriteResponse.Outcome.UNKNOWN) return write;
        String reason = world.log
                .findEnded(write.id())
                .map(each -> each.record().reason())
                .orElse("");
        Set<String> named =
                WriteResponse.parseSuccess(0, reason, SimFile.SHARED.readers()).unchecked();
        return new RecordedWrite(
                write.id(),
                write.mode(),
                write.file(),
                write.values(),
                write.startMillis(),
                write.endMillis(),
                new WriteResponse(
                        WriteResponse.Outcome.UNKNOWN,
                        0,
                        0,
                        0,
                        named,
                        "",
                        write.response().text()));
    }

    @Override
    public void judge() {
        List<Violation> violations = OutcomeChecker.check(
                new WriteHistory(
                        world.writes.stream().map(this::addUnchecked).toList(),
                        world.events,
                        SimFile.ALL.stream().map(world.log::describe).toList(),
                        world.processes.values().stream()
                                .map(VoterProcess::describe)
                                .toList(),
                        new RunConditions(workload, List.of(), world.crashMillis)),
                outcomes);
        if (!violations.isEmpty())
            throw new BrokenInvariant(
                    Invariant.TRUE_OUTCOME,
                    violations.get(0).kind() + " " + violations.get(0).detail());
    }

    @Override
    public SeedResult.Figures figures() {
        return new SeedResult.Figures(
                world.time.executed(),
                world.time.now(),
                world.requests.size(),
                world.requests.stream().filter(SimWrite::hasEnded).count(),
                world.log.revision(),
                false,
                world.faults,
                world.reach,
                outcomes);
    }
}
