package dev.attune.rollout.coordinate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.rollout.Judgement;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.Samples;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.rollout.rules.Departure;
import dev.attune.rollout.rules.FleetRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A rollout whose transitions are carried out at once, and whose instances say what the test says. */
final class Scene {
    private final TreeMap<InstanceRef, Target> instances = new TreeMap<>();
    private final TreeSet<InstanceRef> connected = new TreeSet<>();
    private final TreeMap<InstanceRef, Long> absent = new TreeMap<>();
    private final List<FilePointerState> files = new ArrayList<>();
    private final FleetCensus census = new FleetCensus();
    private RolloutRecord record;
    private long revision = 10;
    private long recordRevision = 10;
    private long elapsed;
    private long votedAt;
    private boolean waits;
    private Map<InstanceRef, Long> restarting = Map.of();
    private @Nullable VerdictRecord verdict;
    boolean polls = true;
    Set<InstanceRef> busy = Set.of();
    Set<InstanceRef> nonVoters = Set.of();
    List<PointerMove> pointers = List.of();

    @Nullable StopCause cause;

    Scene(RolloutPlan plan, int fleet) {
        this(plan, fleet, Phase.PENDING);
    }

    Scene(RolloutPlan plan, int fleet, Phase phase) {
        record = RolloutRecord.created(7, plan, phase, 1_000);
        for (int i = 0; i < fleet; i++) connected.add(Samples.instance(i));
        for (FileMove each : plan.files()) files.add(new FilePointerState(each.file(), each.before(), 0));
    }

    RolloutRecord record() {
        return record;
    }

    Map<InstanceRef, Target> instances() {
        return instances;
    }

    Rollout rollout() {
        return new Rollout(record, recordRevision, instances);
    }

    CoordinatorInput around() {
        if (polls)
            census.recordVoters(
                    rollout(), new FleetCensus.Poll(Map.of("n", List.copyOf(connected)), Set.of()), revision);
        return new CoordinatorInput(
                connected,
                absent,
                elapsed,
                2_000,
                files,
                waits,
                verdict,
                new CoordinatorInput.Timers(restarting, elapsed - votedAt, elapsed),
                census.findAtSwitch(rollout()),
                census.listReplacing(rollout()),
                busy,
                nonVoters);
    }

    /** Carries out what is due until nothing is. */
    Scene run() {
        for (int i = 0; i < 1_000; i++) {
            Optional<Transition> due = Coordinator.step(rollout(), around());
            if (due.isEmpty()) return this;
            carryOut(due.get());
        }
        throw new AssertionError("no end at " + record);
    }

    void carryOut(Transition transition) {
        revision++;
        if (transition instanceof Transition.Mark mark) {
            for (InstanceChange each : mark.changes()) {
                Target now = instances.get(each.instance());
                assertThat(each.expectedRevision()).isEqualTo(now == null ? 0 : now.revision());
                instances.put(each.instance(), new Target(each.next(), revision));
            }
        } else if (transition instanceof Transition.Move move) {
            assertThat(move.next().step()).as("step").isEqualTo(record.step() + 1);
            elapsed = 0;
            votedAt = 0;
            record = move.next();
            recordRevision = revision;
            pointers = move.pointers();
            move.changes().forEach(each -> instances.put(each.instance(), new Target(each.next(), revision)));
            if (move.cause() != null) cause = move.cause();
        }
    }

    Scene command(RolloutControl.Kind kind) {
        carryOut(Coordinator.command(rollout(), new RolloutControl(kind, "bob", "because"), 2_000));
        return run();
    }

    Scene answer(int number, InstanceState state) {
        return answer(number, state, state.isRefusal() ? "no room" : "");
    }

    Scene answer(int number, InstanceState state, String reason) {
        instances.put(
                Samples.instance(number),
                new Target(progress(number).advance(state, reason, record.step(), 3_000), ++revision));
        return run();
    }

    Scene all(InstanceState state) {
        instances.replaceAll((instance, target) -> target.progress().dropped()
                ? target
                : new Target(target.progress().advance(state, "", record.step(), 3_000), ++revision));
        return run();
    }

    Scene elapsed(long millis) {
        elapsed = millis;
        return run();
    }

    Scene absent(int number, long millis) {
        absent.put(Samples.instance(number), millis);
        return run();
    }

    /** Closes the connection of an instance that announces no stop. */
    Scene disconnect(int number, long millis) {
        connected.remove(Samples.instance(number));
        return absent(number, millis);
    }

    Scene restarting(int number, long millis) {
        restarting = Map.of(Samples.instance(number), millis);
        return run();
    }

    /** Counts the first start with the release, or the kill of one. */
    Scene start(int number) {
        InstanceProgress before = progress(number);
        instances.put(
                Samples.instance(number),
                new Target(before.withStarts(before.starts() + 1, record.step()), ++revision));
        return run();
    }

    Scene depart(InstanceRef instance) {
        return depart(instance, Departure.STOPPED);
    }

    Scene depart(InstanceRef instance, Departure how) {
        InstanceProgress next = FleetRules.afterStop(
                        rollout(),
                        instance,
                        Objects.requireNonNull(instances.get(instance)).progress(),
                        how,
                        3_000)
                .orElseThrow();
        connected.remove(instance);
        instances.put(instance, new Target(next, ++revision));
        absent.put(instance, Long.MAX_VALUE - 1);
        return run();
    }

    Scene connect(int number) {
        connected.add(Samples.instance(number));
        return returned(number);
    }

    /** Adds an instance before the first step. */
    Scene with(InstanceRef instance) {
        connected.add(instance);
        return this;
    }

    /** Starts the vote timeout now, as the first vote of the last application does. */
    Scene firstVote(int number) {
        votedAt = elapsed;
        return answer(number, InstanceState.ACCEPTED);
    }

    Scene abstain(int number, InstanceState state) {
        return answer(number, state, "abstains: it is starting");
    }

    /** Returns the numbers of the instances that have the release in this stage. */
    List<Integer> canaries() {
        return instances.keySet().stream()
                .filter(rollout()::isCanary)
                .map(each -> Integer.parseInt(each.id().substring(1)))
                .toList();
    }

    Scene returned(int number) {
        absent.remove(Samples.instance(number));
        return run();
    }

    Scene verdict(@Nullable VerdictRecord given) {
        verdict = given;
        return run();
    }

    Scene judged(Judgement judgement) {
        return verdict(new VerdictRecord(record.step(), judgement, 1.0, "p99 3 times the baseline's"));
    }

    Scene waits(boolean given) {
        waits = given;
        return run();
    }

    Scene file(int index, long stable, long rollout) {
        files.set(index, new FilePointerState(files.get(index).file(), stable, rollout));
        return run();
    }

    InstanceState state(int number) {
        return progress(number).state();
    }

    InstanceProgress progress(int number) {
        Target target = instances.get(Samples.instance(number));
        assertThat(target).isNotNull();
        return Objects.requireNonNull(target).progress();
    }

    Map<InstanceState, Integer> states() {
        TreeMap<InstanceState, Integer> counts = new TreeMap<>();
        for (Target each : instances.values()) counts.merge(each.progress().state(), 1, Integer::sum);
        return counts;
    }

    /** The releases that the last move made current, and who holds the files. */
    List<String> moves() {
        List<String> moves = new ArrayList<>();
        for (PointerMove each : pointers)
            moves.add(each.from().stable() + "@" + each.from().rollout() + "→" + each.stable() + "@" + each.rollout());
        return moves;
    }
}
