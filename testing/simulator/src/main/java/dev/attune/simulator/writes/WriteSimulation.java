package dev.attune.simulator.writes;

import dev.attune.rollout.record.InstanceRef;
import dev.attune.simulator.check.Violation;
import dev.attune.simulator.fault.FaultCounts;
import dev.attune.simulator.fault.FaultKind;
import dev.attune.simulator.judge.BrokenInvariant;
import dev.attune.simulator.judge.Invariant;
import dev.attune.simulator.outcome.OutcomeChecker;
import dev.attune.simulator.outcome.RecordedWrite;
import dev.attune.simulator.outcome.ValueEffect;
import dev.attune.simulator.outcome.WriteHistory;
import dev.attune.simulator.outcome.WriteResponse;
import dev.attune.simulator.random.SeededRandom;
import dev.attune.simulator.world.SeedResult;
import dev.attune.simulator.world.SeedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One seed of checked writes: writers and instances under faults, and then the {@link OutcomeChecker}. */
public final class WriteSimulation implements SeedRun.Course {
    private static final long FAULT_MILLIS = 20_000;
    private static final long END_MILLIS = 180_000;
    // Longer than an update and its report can be in flight.
    private static final long QUIET_MILLIS = 1_500;

    private final WriteWorld world;
    private final SeededRandom random;
    private final Map<InstanceRef, VoterProcess> processes = new TreeMap<>();
    private final List<SimWrite> writes = new ArrayList<>();
    private final FaultCounts faults = new FaultCounts();
    private long busyMillis;

    private WriteSimulation(WriteWorld world) {
        this.world = world;
        this.random = world.random;
    }

    /**
     * Runs one seed on the calling thread.
     *
     * @param lines gets each line of the trace; null for none
     */
    public static SeedResult run(long seed, WriteParts parts, @Nullable Consumer<String> lines) {
        WriteWorld world = new WriteWorld(seed, parts, lines);
        return SeedRun.run(
                seed,
                world.time,
                world.trace,
                new SeedRun.Times(FAULT_MILLIS * 1_000, END_MILLIS * 1_000),
                new WriteSimulation(world));
    }

    @Override
    public void start() {
        SimFile.ALL.forEach(this::create);
        for (int i = random.permille(500) ? 1 : 3; i > 0; i--)
            world.nodes.add(new VotingNode(world, "n" + i, Set.of()));
        new SimLeader(world, world.nodes.get(0)).run();
        for (String application : SimFile.SHARED.readers())
            for (int i = 1 + random.below(3); i > 0; i--)
                startProcess(new InstanceRef(application, application + "-" + i));
        repeat(7_000, () -> {
            for (int i = random.below(3); i >= 0; i--) world.after(random.heavyTail(50, 1_000), this::write);
        });
        if (random.permille(600)) repeat(8_000, this::disturbProcess);
        if (random.permille(500)) repeat(16_000, this::restartNodes);
        if (random.permille(300))
            repeat(6_000, () -> {
                faults.count(FaultKind.CLIENT_LINK_LOSS);
                drawProcess().cutConnection();
            });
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

    private void repeat(long pauseMillisMax, Runnable action) {
        world.after(random.between(1, pauseMillisMax), () -> {
            if (world.healed) return;
            action.run();
            repeat(pauseMillisMax, action);
        });
    }

    private void write() {
        VotingNode node = random.one(world.nodes);
        if (node.isAlive()) writes.add(new SimWrite(world, node));
    }

    private void startProcess(InstanceRef instance) {
        processes.put(
                instance,
                new VoterProcess(
                        world,
                        instance,
                        () -> world.after(random.heavyTail(2_000, 40_000), () -> startProcess(instance))));
    }

    private VoterProcess drawProcess() {
        return random.one(List.copyOf(processes.values()));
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
            faults.count(FaultKind.CRASH);
            world.note(node.name(), "crashes");
            node.crash();
            world.after(random.heavyTail(2_000, 10_000), () -> {
                world.note(node.name(), "starts");
                world.nodes.set(
                        world.nodes.indexOf(node),
                        new VotingNode(world, node.name(), node.listAnnounced(SimFile.SHARED)));
            });
        }
        writes.forEach(SimWrite::failIfNodeIsDown);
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
        for (SimWrite each : writes) if (!each.hasEnded()) return "a write has no outcome";
        for (SimFile each : SimFile.ALL) if (world.log.head(each).lock() != 0) return "a file is locked";
        for (VoterProcess each : processes.values()) if (!each.isIdle()) return "an instance is down or busy";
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
        List<Violation> violations = OutcomeChecker.check(new WriteHistory(
                world.writes.stream().map(this::addUnchecked).toList(),
                world.events,
                SimFile.ALL.stream().map(world.log::describe).toList(),
                processes.values().stream().map(VoterProcess::describe).toList(),
                faults.total() == 0));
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
                writes.size(),
                writes.stream().filter(SimWrite::hasEnded).count(),
                world.log.revision(),
                false,
                faults,
                world.reach);
    }
}
